//! Tests of the JSON form of requests and responses.

use proptest::prelude::*;

use super::*;

/// The fields of some valid requests, apart from the version and the id.
const REQUESTS: &[&str] = &[
    r#""do":"open","script":"zablab script 1\n""#,
    r#""do":"open","link":"z1.AAAA""#,
    r#""do":"advance","until_us":5000000,"max_steps":2000000"#,
    r#""do":"step","count":3"#,
    r#""do":"step","step":"deliver 12a.7""#,
    r#""do":"act","line":"crash 1","at_us":7"#,
    r#""do":"seek","branch":1,"position":9007199254740991,"forget":true"#,
    r#""do":"frames","branch":0,"from":3,"to":9"#,
    r#""do":"view","server":3"#,
    r#""do":"export","as":"jsonl""#,
];

fn with_envelope(body: &str) -> String {
    format!(r#"{{"v":1,"id":7,{body}}}"#)
}

fn decode(text: &str) -> Result<(u64, Request), MessageError> {
    decode_request(&serde_json::from_str(text).expect("valid JSON"))
}

#[test]
fn valid_requests_are_decoded() {
    for body in REQUESTS {
        assert!(matches!(decode(&with_envelope(body)), Ok((7, _))), "{body}");
    }
}

#[test]
fn a_response_has_the_view_and_its_payload() {
    let branches =
        vec![BranchView { parent: None, length: 2, name: None, step: None, step_details: None }];
    let servers = Vec::new();
    let bugs = vec!["M02"];
    let view = View {
        now_us: MonoTime(5),
        branch: 0,
        position: 1,
        length: 2,
        servers,
        title: None,
        branches,
        bugs,
        recording: None,
    };
    let done =
        Done { view, frames: Vec::new(), more: Payload::Server(None), marks: None, story: None };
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
        let error = decode(text).expect_err("the request is invalid");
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
        (r#""line":"crash 1""#, "missing field `do`"),
    ] {
        let (id, message) = answered(&with_envelope(body));
        assert_eq!(id, Some(7), "{body}");
        assert!(message.starts_with(expected), "{body}: {message}");
    }
    assert_eq!(answered(r#"{"v":1,"id":9007199254740992,"do":"view"}"#).0, None);
    assert_eq!(answered("[]").0, None);
    let long = format!(r#""do":"act","line":"{}""#, " ".repeat(REQUEST_LEN_MAX + 1));
    assert!(answered(&with_envelope(&long)).1.starts_with("request too long"));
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
        let error = decode(&with_envelope(body)).expect_err("the request is invalid").to_string();
        assert!(error.starts_with(expected), "{body}: {error}");
    }
}

#[test]
fn null_and_unknown_fields_are_ignored() {
    let seek = decode(&with_envelope(r#""x":1,"do":"seek","branch":0,"position":2,"forget":null"#));
    assert!(matches!(seek, Ok((_, Request::Seek { branch: 0, position: 2, forget: false }))));
    let open = decode(&with_envelope(r#""x":1,"do":"open","script":null,"link":"z""#));
    assert!(matches!(open, Ok((_, Request::Open(Source::Link(link)))) if link == "z"));
}

proptest! {
    #[test]
    fn decode_never_panics(
        body in prop::sample::select(REQUESTS),
        at in any::<prop::sample::Index>(),
        junk in prop_oneof![".{0,3}", "[0-9\",:{}]{0,3}"],
    ) {
        let text = with_envelope(body);
        let places: Vec<usize> = text.char_indices().map(|(place, _)| place).collect();
        let (left, right) = text.split_at(*at.get(&places));
        for text in [format!("{left}{junk}{right}"), format!("{left}{junk}"), junk.clone()] {
            if let Ok(request) = serde_json::from_str(&text)
                && let Err(error) = decode_request(&request)
            {
                prop_assert!(!error.to_string().is_empty());
            }
        }
    }
}
