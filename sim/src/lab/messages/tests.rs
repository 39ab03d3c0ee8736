//! Tests of the JSON form of requests and responses.

use proptest::prelude::*;

use super::*;
use crate::ids::{HalfConnectionId, LinkId, Side};
use crate::script::STEPS_MAX;
use crate::trace_json::SAFE_INTEGER_MAX;

fn requests() -> Vec<Request> {
    let lane = HalfConnectionId { link: LinkId(12), to: Side::Acceptor };
    let position = SAFE_INTEGER_MAX;
    vec![
        Request::Open(Source::Script("zablab script 1\n# \"\u{1f40d}\"\n".into())),
        Request::Open(Source::Played("zablab script 1\n".into())),
        Request::Open(Source::Zlab("#/lab/z1.AAAA".into())),
        Request::Open(Source::Link("#/lab/z1.AAAA".into())),
        Request::Open(Source::Recording("WlJFQw==".into())),
        Request::Advance { until_us: MonoTime(5_000_000), max_steps: STEPS_MAX },
        Request::Step(StepSelection::Count(3)),
        Request::Step(StepSelection::Step(ExactStep::Deliver { lane, seq: 7 })),
        Request::Act { line: "c: create /a \"x\"".into(), at_us: None },
        Request::Act { line: "crash 1".into(), at_us: Some(MonoTime(7)) },
        Request::Seek { branch: 1, position, forget: false },
        Request::Seek { branch: 1, position: 3, forget: true },
        Request::Frames { branch: 0, from: 3, to: 9 },
        Request::View { server: None },
        Request::View { server: Some(ServerId(3)) },
        Request::Predict { line: "predict q1 role(3) after up(3) within 5s".into() },
        Request::Check { predicate: "role(3) == LEADING".into() },
        Request::Export { r#as: ExportFormat::Zlab },
        Request::Export { r#as: ExportFormat::Script },
        Request::Export { r#as: ExportFormat::Jsonl },
    ]
}

#[test]
fn requests_round_trip() {
    for ask in requests() {
        let request = RequestEnvelope { id: 7, ask };
        let text = request.encode();
        let again =
            RequestEnvelope::decode(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
        assert_eq!(again, request, "{text}");
        let value = serde_json::from_str(&text).expect("valid JSON");
        let again =
            RequestEnvelope::from_value(&value).unwrap_or_else(|error| panic!("{error}: {text}"));
        assert_eq!(again, request, "{text}");
    }
}

#[test]
fn messages_match_documented_format() {
    let texts: Vec<String> = requests()
        .into_iter()
        .map(|ask| RequestEnvelope { id: 7, ask }.encode())
        .filter(|text| {
            text.contains("step")
                || text.contains("seek")
                || text.contains("frames")
                || text.contains("xpor")
                || text.contains("crash")
        })
        .collect();
    let expected = [
        r#"{"v":1,"id":7,"do":"advance","until_us":5000000,"max_steps":2000000}"#,
        r#"{"v":1,"id":7,"do":"step","count":3}"#,
        r#"{"v":1,"id":7,"do":"step","step":"deliver 12a.7"}"#,
        r#"{"v":1,"id":7,"do":"act","line":"crash 1","at_us":7}"#,
        r#"{"v":1,"id":7,"do":"seek","branch":1,"position":9007199254740991}"#,
        r#"{"v":1,"id":7,"do":"seek","branch":1,"position":3,"forget":true}"#,
        r#"{"v":1,"id":7,"do":"frames","branch":0,"from":3,"to":9}"#,
        r#"{"v":1,"id":7,"do":"export","as":"zlab"}"#,
        r#"{"v":1,"id":7,"do":"export","as":"script"}"#,
        r#"{"v":1,"id":7,"do":"export","as":"jsonl"}"#,
    ];
    assert_eq!(texts, expected);
    let branches = vec![BranchView { parent: None, length: 2, step: None, step_details: None }];
    let servers = Vec::new();
    let bugs = vec!["M02"];
    let view = View {
        now_us: MonoTime(5),
        branch: 0,
        position: 1,
        length: 2,
        servers,
        branches,
        bugs,
        recording: None,
    };
    let done = Done { view, frames: Vec::new(), more: Payload::Server(None) };
    let branches = r#"[{"parent":null,"length":2,"step":null}]"#;
    let view = format!(
        r#"{{"now_us":5,"branch":0,"position":1,"length":2,"servers":[],"branches":{branches},"bugs":["M02"]}}"#
    );
    let expected = format!(r#"{{"v":1,"id":7,"ok":true,"view":{view},"frames":[],"server":null}}"#);
    assert_eq!(Response { id: Some(7), result: Ok(done) }.encode(), expected);
}

#[test]
fn invalid_requests_get_error_responses() {
    let answered = |text: &str| {
        let error = RequestEnvelope::decode(text).expect_err("the request is invalid");
        let Response { id, result } = Response::from_decode_error(&error);
        (id, result.expect_err("the response is an error").message)
    };
    let version = answered(r#"{"v":2,"id":7,"do":"fly"}"#);
    assert_eq!(version, (Some(7), "unsupported version 2, expected 1".into()));
    let great = answered(r#"{"v":1,"id":7,"do":"step","count":2000001}"#);
    assert_eq!(great, (Some(7), "count is 2000001; the limit is 2000000".into()));
    for (body, expected) in [
        (r#""do":"fly""#, "unknown variant `fly`, expected one of `open`"),
        (r#""do":"seek","branch":-1,"position":0"#, "seek.branch: invalid value: integer `-1`"),
        (r#""do":"seek","branch":0"#, "seek: missing field `position`"),
        (r#""do":"step","step":"deliver 12x.7""#, "step.step: invalid step"),
        (r#""do":"step","count":1.5"#, "step.count: invalid type: floating point"),
        (r#""do":"seek","branch":0,"position":0,"forget":1"#, "seek.forget: invalid type"),
        (r#""do":"view","server":"3""#, "view.server: invalid type: string"),
        (r#""do":"export","as":"pdf""#, "export.as: unknown variant `pdf`"),
        (r#""do":"act","line":7"#, "act.line: invalid type: integer `7`, expected a string"),
        (r#""do":"open""#, "open: expected exactly one of"),
        (r#""do":"open","script":"","zlab":"""#, "open: expected exactly one of"),
        (r#""do":"commands","text":"ls""#, "the request \"commands\" needs"),
        (r#""line":"crash 1""#, "missing field `do`"),
    ] {
        let (id, message) = answered(&format!(r#"{{"v":1,"id":7,{body}}}"#));
        assert_eq!(id, Some(7), "{body}");
        assert!(message.starts_with(expected), "{body}: {message}");
    }
    assert_eq!(answered(r#"{"v":1,"id":9007199254740992,"do":"view"}"#).0, None);
    assert_eq!(answered("[]").0, None);
    assert_eq!(answered(&" ".repeat(REQUEST_LEN_MAX + 1)).0, None);
}

#[test]
fn an_invalid_field_of_any_request_of_the_page_is_named() {
    for (body, expected) in [
        (r#""do":"window","from":"0""#, "window.from: invalid type"),
        (r#""do":"commands""#, "commands: missing field `text`"),
        (r#""do":"why","branch":0,"position":1,"max_steps":1,"max_ms":-1"#, "why.max_ms: invalid"),
        (r#""do":"without","branch":0,"position":1,"omit":[0,"1"]"#, "without.omit[1]: invalid"),
        (r#""do":"frames","branch":0,"from":0,"to":1,"resume":1"#, "frames.resume: invalid type"),
        (r#""do":"editor","task":{"is":"edit"}"#, "editor.task: missing field `script`"),
    ] {
        let request = serde_json::from_str(&format!(r#"{{"v":1,"id":7,{body}}}"#)).expect("JSON");
        let error = decode_request(&request).expect_err("the request is invalid").to_string();
        assert!(error.starts_with(expected), "{body}: {error}");
    }
}

#[test]
fn null_and_unknown_fields_are_ignored() {
    let decode = |body| RequestEnvelope::decode(&format!(r#"{{"v":1,"id":7,"x":1,{body}}}"#));
    let seek = decode(r#""do":"seek","branch":0,"position":2,"forget":null"#).expect("valid");
    assert_eq!(seek.ask, Request::Seek { branch: 0, position: 2, forget: false });
    let open = decode(r#""do":"open","script":null,"link":"z""#).expect("valid");
    assert_eq!(open.ask, Request::Open(Source::Link("z".into())));
}

proptest! {
    #[test]
    fn decode_never_panics(
        which in 0..requests().len(),
        at in any::<prop::sample::Index>(),
        junk in prop_oneof![".{0,3}", "[0-9\",:{}]{0,3}"],
    ) {
        let text = RequestEnvelope { id: 7, ask: requests().swap_remove(which) }.encode();
        let places: Vec<usize> = text.char_indices().map(|(place, _)| place).collect();
        let (left, right) = text.split_at(*at.get(&places));
        for text in [format!("{left}{junk}{right}"), format!("{left}{junk}"), junk.clone()] {
            if let Ok(request) = RequestEnvelope::decode(&text) {
                let again =
                    RequestEnvelope::decode(&request.encode()).map_err(|e| e.to_string());
                prop_assert_eq!(again, Ok(request));
            }
        }
    }
}
