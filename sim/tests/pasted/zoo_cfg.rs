//! `zoo.cfg` files, excerpts and the variables of containers. The syntax of YAML is tested in the
//! page, which parses it (www/tests/lab/yaml-import.test.ts).

use zablab_sim::formats::input::{TextKind, identify};
use zablab_sim::lab::editor::messages::{Change, Scenario};

use super::{case, edit};

const SCRIPT: &str = "given servers 5\ngiven tick 100ms\nstart all\n";
const CLEAN: &str =
    "tickTime=500\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2:observer\n";

fn paste(text: &str) -> Scenario {
    edit(SCRIPT, Some(Change::ZooCfg { text: text.to_owned() }))
}

/// Returns the resulting script and the notes.
fn apply(text: &str) -> (String, String) {
    let scenario = paste(text);
    assert_eq!((&scenario.rejected, &scenario.diagnostics[..]), (&None, &[][..]), "{text}");
    assert_eq!(identify(text), TextKind::ZooCfg, "{text}");
    let notes: Vec<String> = scenario.zoo_cfg.expect("a report").notes.iter().map(case).collect();
    (scenario.script, notes.join(" "))
}

/// Returns a file with the defaults that the import of `text` has named.
fn with_defaults(file: &str, text: &str) -> String {
    let notes = paste(text).zoo_cfg.expect("a report").notes;
    assert_eq!(notes.len(), 1, "{text}");
    let defaults = notes[0].args.get("defaults").cloned().unwrap_or_default();
    format!("{file}{}", defaults.replace(", ", "\n"))
}

#[test]
fn an_import_has_the_defaults_of_its_image() {
    for (image, file) in [
        ("zookeeper:3.9", "tickTime=2000\ninitLimit=5\nsyncLimit=2"),
        ("bitnami/zookeeper", "tickTime=2000\ninitLimit=10\nsyncLimit=5\nmaxSessionTimeout=40000"),
        ("confluentinc/cp-zookeeper:7.4.0", "tickTime=3000\ninitLimit=10\nsyncLimit=5"),
    ] {
        let text = format!("zookeeper:\n  image: {image}\n  environment:\n    ZOO_LOG_DIR: /l\n");
        assert_eq!(apply(&text), (apply(file).0, "zoo-cfg-image-defaults".into()), "{text}");
    }
}

#[test]
fn a_variable_that_the_image_does_not_read_is_named_and_not_applied() {
    for (image, variable, value) in [
        ("bitnami/zookeeper:3.9", "ZOO_CFG_GROUP_1", "1:2"),
        ("bitnami/zookeeper:3.9", "ZOO_CFG_SYNC_LIMIT", "7"),
        ("bitnami/zookeeper:3.9", "ZOO_CFG_EXTRA", "syncLimit=7"),
        ("bitnami/zookeeper:3.9", "ZOO_SNAP_COUNT", "7"),
        ("zookeeper:3.9", "ZOO_CFG_syncLimit", "7"),
        ("zookeeper:3.9", "ZOO_MAX_SESSION_TIMEOUT", "70000"),
        ("zookeeper:3.9", "ZOOKEEPER_TICK_TIME", "700"),
        ("zookeeper:3.9", "zoo_tick_time", "700"),
        ("confluentinc/cp-zookeeper", "ZOO_TICK_TIME", "700"),
        ("confluentinc/cp-zookeeper", "JVMFLAGS", "-Dzookeeper.snapCount=7"),
    ] {
        let without = format!("image: {image}\nenvironment:\n  ZOO_LOG_DIR: /l\n");
        let text = format!("{without}  {variable}: {value}\n");
        assert_eq!(apply(&text).0, apply(&without).0, "{text}");
        let notes = paste(&text).zoo_cfg.expect("a report").notes;
        assert_eq!((&*case(&notes[1]), &*notes[1].args["key"]), ("zoo-cfg-unread", variable));
    }

    let options = paste("JVMFLAGS: -Dzookeeper.syncLimit=7 -Dzookeeper.snapCount=7").zoo_cfg;
    let options = options.expect("a report");
    assert_eq!(options.applied, ["snapCount"]);
    assert_eq!(options.ignored, ["syncLimit"]);
}

#[test]
fn a_file_from_a_tutorial_gives_the_clean_result() {
    for (text, notes) in [
        (format!("```properties\n{}```", CLEAN.replace('\n', " # 注释：ms\n")), ""),
        (CLEAN.replace('\n', "// note\n> "), ""),
        (CLEAN.replace('\n', " "), ""),
        (CLEAN.replace('=', " = \"").replace('\n', "\";\n"), ""),
        (CLEAN.replace('=', "＝"), "zoo-cfg-character"),
        (CLEAN.replace(':', "：").replace('.', "。"), "zoo-cfg-character"),
        (CLEAN.replace("500", "5\u{200b}00\u{a0}"), "zoo-cfg-character"),
        (CLEAN.replace("tick", "Tick").replace("server.", "Server."), "zoo-cfg-letter-case"),
        (CLEAN.to_uppercase(), "zoo-cfg-letter-case"),
    ] {
        assert_eq!(apply(&text), (apply(CLEAN).0, notes.to_owned()), "{text}");
    }
}

#[test]
fn shell_prompts_and_their_commands_are_dropped() {
    for prompt in [
        "[root@node1 conf]# ",
        "(base) zk@node1:/opt/conf$ ",
        "me@mac conf % ",
        "bash-5.1# ",
        "/conf # ",
        "~/conf$ ",
        "➜  conf ",
        "PS C:\\zk\\conf> ",
        "C:\\users\\zk>",
        "$ ",
    ] {
        let text = format!("{prompt}cat zoo.cfg\n{CLEAN}{prompt}");
        assert_eq!(apply(&text), apply(CLEAN), "{text}");
        let docker = format!("{prompt}docker run -e ZOO_TICK_TIME=500 zookeeper");
        assert_eq!(apply(&docker).0, apply("tickTime=500\ninitLimit=5\nsyncLimit=2").0, "{docker}");
    }
    assert_eq!(apply(&format!("$ {CLEAN}")), apply(CLEAN));
    assert_eq!(apply(&format!("{CLEAN}owner=me@host # note")).1, "zoo-cfg-unknown-key");
    assert_eq!(apply(&format!("{CLEAN}dataDir ~/d # note")), apply(&format!("{CLEAN}dataDir=/d")));
}

#[test]
fn the_variables_of_common_images_give_the_same_result() {
    let list = "server.1=a:1:2;2181 server.2=b:1:2;2181 server.3=c:1:2:observer;2181";
    let service = |list: &str| {
        format!(
            "  zk:\n    environment:\n      ZOO_TICK_TIME: \"500\"\n      ZOO_SYNC_LIMIT: 2\n      \
                 ZOO_SERVERS: {list}\n    ports:\n      - 2181:2181\n"
        )
    };
    for text in [
        format!("services:\n{}{}", service(list), service(&list.replace("=b", "=0.0.0.0"))),
        "  - ZOO_TICK_TIME=${TICK:-500}\n  - \"ZOO_SYNC_LIMIT=2\"\n  - ZOO_SERVERS=a:1:2::1,b:1:2::2,c:1:2:observer::3".into(),
        "ZOOKEEPER_TICK_TIME: 500\nZOOKEEPER_SYNC_LIMIT: 2\nZOOKEEPER_SERVERS: a:1:2;b:1:2;c:1:2:observer\n\
         KAFKA_ZOOKEEPER_TICK_TIME: 9".into(),
        format!("ZOO_CFG_EXTRA=\"tickTime=500 syncLimit=2\"\nZOO_SERVERS={list}"),
        format!("docker run -e \"ZOO_TICK_TIME=500\" -e ZOO_SYNC_LIMIT=2 -e ZOO_SERVERS=\"{}\" zookeeper", list.replace(' ', " \\\n  ")),
        format!("$ docker run -e ZOO_TICK_TIME=500 -e ZOO_SYNC_LIMIT=2 \\\n  -e ZOO_SERVERS='{list}' zookeeper"),
    ] {
        assert_eq!(apply(&text).0, apply(&with_defaults(CLEAN, &text)).0, "{text}");
    }
    let differing = service("server.1=a:1:2") + &service(list);
    assert_eq!(apply(&differing), (apply(CLEAN).0, "zoo-cfg-environment zoo-cfg-conflict".into()));
    for list in ["server.1=a:1:2 server.2=b", "a,b,c"] {
        let invalid = paste(&format!("services:\n{}", service(list)));
        assert_eq!(invalid.rejected.expect("no ports").args["line"], "6");
    }
}

#[test]
fn a_limit_of_the_simulator_is_named_and_the_rest_is_applied() {
    let (script, notes) = apply(&format!("{CLEAN}maxSessionTimeout=60000000\ndataDir=/d"));
    assert_eq!(notes, "zoo-cfg-limit");
    assert!(script.contains("servers 3\n") && script.contains("max-session-timeout 3600s\n"));
    let many: String = (1..=11).map(|id| format!("server.{id}=h{id}:1:2\n")).collect();
    let (script, notes) = apply(&format!("{many}tickTime=500"));
    assert_eq!(notes, "zoo-cfg-too-many-servers");
    assert!(script.contains("servers 5\n") && script.contains("tick 500ms\n"));
    assert_eq!(case(&paste(&CLEAN.repeat(10_000)).rejected.expect("too large")), "too-large");
}

#[test]
fn an_excerpt_takes_its_context_from_the_script() {
    let (script, notes) = apply("group.1=1\ngroup.2=2:3\nweight.1=1\nweight.2=2\nweight.3=1");
    assert_eq!(notes, "zoo-cfg-grouped-servers");
    for line in ["servers 3\n", "group 1: 1\n", "group 2,3: 2\n", "weight 2: 2\n"] {
        assert!(script.contains(line), "{script}");
    }
    assert_eq!(apply("weight.1=2").1, "zoo-cfg-no-groups");
    // This is below twice ZooKeeper's default tick, but not the script's.
    let scenario = paste("maxSessionTimeout=1000");
    assert_eq!(scenario.zoo_cfg.expect("a report").applied, ["maxSessionTimeout"]);
    assert_eq!(scenario.setup.settings["tickTime"], "100");
}

#[test]
fn line_numbers_are_removed_and_named() {
    for prefix in ["N ", "     N\t", "N:", "0N | ", "N", "N、", "N\u{a0}"] {
        let lines = (8..).zip(["# ms", ""].into_iter().chain(CLEAN.lines()));
        let text: String = lines
            .map(|(n, line): (u32, _)| prefix.replace('N', &n.to_string()) + line + "\n")
            .collect();
        assert_eq!(apply(&text), (apply(CLEAN).0, "zoo-cfg-line-numbers".to_owned()), "{text}");
    }
    assert_eq!(apply(&format!("4lw.commands.whitelist=*\n{CLEAN}")), apply(CLEAN));
}

const GROUPED: &str = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n\
                       group.1=1:2\ngroup.2=3\nweight.1=2\nweight.2=1\nweight.3=0\n";

#[test]
fn groups_and_weights_are_applied_from_every_image() {
    let (clean, _) = apply(GROUPED);
    assert!(clean.contains("group 1,2: 1\n") && clean.contains("weight 3: 0\n"), "{clean}");
    let report = paste(GROUPED).zoo_cfg.expect("a report");
    assert_eq!(report.applied, ["group.N", "weight.N"]);

    let confluent = "services:\n  zookeeper_1:\n    environment:\n      \
                     ZOOKEEPER_SERVERS: a:1:2;b:1:2;c:1:2\n      \
                     ZOOKEEPER_GROUPS: 1:2;3\n      ZOOKEEPER_WEIGHTS: 2;1;0\n";
    let one_line = GROUPED.replace('\n', " ");
    let (servers, extra) = one_line.split_at(one_line.find("group").expect("it has groups"));
    for text in [
        confluent.to_owned(),
        format!("\u{feff}{}", confluent.replace('\n', " \t# 两个机房\r\n")),
        confluent.replace("1:2;3", "\"1:2; 3;\"").replace("2;1;0", "'${WEIGHTS:-2;1;0}'"),
        confluent.replace("ZOOKEEPER", "- ZOOKEEPER").replace("S: ", "S="),
        "docker run --env ZOOKEEPER_GROUPS=1:2\\;3 -eZOOKEEPER_WEIGHTS='2;1;0' \\\n  \
         --env=ZOOKEEPER_SERVERS=a:1:2\\;b:1:2\\;c:1:2 confluentinc/cp-zookeeper:7.4.0"
            .into(),
        format!("ZOO_SERVERS: {servers}\nZOO_CFG_EXTRA: \"{extra}\""),
        format!("docker run -e ZOO_SERVERS=\"{one_line}\" -p 2181:2181 zookeeper:3.9"),
        "- ZOO_SERVERS=a:1:2,b:1:2,c:1:2\n- ZOO_CFG_group_1=1:2\n- ZOO_CFG_group_2=3\n\
         - ZOO_CFG_weight_1=2\n- ZOO_CFG_weight_2=1\n- ZOO_CFG_weight_3=0"
            .into(),
        format!("ZOO_SERVERS: {servers}\ncontent: |\n  {}", extra.replace(' ', "\n  ")),
    ] {
        assert_eq!(apply(&text).0, apply(&with_defaults(GROUPED, &text)).0, "{text}");
    }

    let invalid = paste(&confluent.replace("1:2;3", "east;west")).rejected.expect("no ids");
    assert_eq!((&*invalid.args["line"], &*invalid.args["key"]), ("5", "group.1"));
    let incomplete = paste(&confluent.replace("1:2;3", "1:2")).rejected.expect("S3 has no group");
    assert!(incomplete.detail.is_some_and(|it| it.contains("server.3")));
}

#[test]
fn every_ignored_variable_is_named_without_its_value() {
    let text = "services:\n  zookeeper_1:\n    volumes: [zoo_data:/data]\n    environment:\n      \
                - ZOO_MY_ID=1\n      - ZOO_TICK_TIME=500\n      - ZOO_CLIENT_PASSWORD=pw\n      \
                - ZOOKEEPER_PEER_TYPE\n      - ZOO_INIT_LIMIT=\n      - ZOO_MY_ID=2\n      \
                - ZOO_CFG_EXTRA=syncLimit=2 forceSync=no\n      - JVMFLAGS=-Xmx1g\n      \
                - KAFKA_OPTS=-Xmx1g -Dzookeeper.leaderServes=no\n      \
                - KAFKA_ZOOKEEPER_CONNECT=${ZOO_HOST}\n";
    let report = paste(text).zoo_cfg.expect("a report");
    assert_eq!(report.applied, ["tickTime", "initLimit", "syncLimit"]);
    assert_eq!(
        report.ignored.join(" "),
        "ZOO_MY_ID ZOO_CLIENT_PASSWORD ZOOKEEPER_PEER_TYPE forceSync -Xmx1g"
    );
    assert_eq!(apply(text).1, "zoo-cfg-image-defaults zoo-cfg-no-value");

    let nothing_to_apply = "environment:\n  ZOOKEEPER_CLIENT_PORT: 2181\n";
    assert_eq!(apply(nothing_to_apply).1, "zoo-cfg-image-defaults");
    let report = paste(nothing_to_apply).zoo_cfg.expect("a report");
    assert_eq!(report.ignored, ["ZOOKEEPER_CLIENT_PORT"]);
}

/// Returns a Compose file for the official image with these lines in its environment.
fn compose(lines: &[&str]) -> String {
    let environment: String = lines.iter().map(|line| format!("      {line}\n")).collect();
    format!("services:\n  zk:\n    image: zookeeper:3.9\n    environment:\n{environment}")
}

#[test]
fn no_option_hides_the_ones_after_it() {
    let wanted = "-Dzookeeper.snapCount=500 -Dreadonlymode.enabled=true";
    for (option, named) in [
        ("-Xmx1g", "-Xmx1g"),
        ("-verbose:gc", "-verbose:gc"),
        ("-ea", "-ea"),
        ("--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens"),
        ("-Dlogback.configurationFile=file:///conf/logback.xml", "logback.configurationFile"),
        ("-Dzookeeper.ssl.keyStore.password=a#b", "ssl.keyStore.password"),
        ("-Dzookeeper.4lw.commands.whitelist=mntr,conf", "4lw.commands.whitelist"),
        ("-Dznode.container.checkIntervalMs=10", "znode.container.checkIntervalMs"),
        ("${MORE}", "${MORE}"),
    ] {
        let options = format!("{option} {wanted}");
        for text in [
            compose(&[&format!("JVMFLAGS: {options}")]),
            compose(&[&format!("SERVER_JVMFLAGS: '{options}'")]),
            compose(&[&format!("- JAVA_TOOL_OPTIONS={options}")]),
            compose(&[&format!("- \"JVMFLAGS={options}\"")]),
            format!("docker run -e JVMFLAGS=\"{options}\" -p 2181:2181 zookeeper:3.9"),
            format!("export JVMFLAGS=\"{options}\" # heap"),
        ] {
            let (script, _) = apply(&text);
            assert!(script.contains("snap-count 500\n"), "{text}");
            assert!(script.contains("read-only-mode on\n"), "{text}");
            assert_eq!(paste(&text).zoo_cfg.expect("a report").ignored, [named], "{text}");
        }
    }

    for variable in [
        "JVMFLAGS: -Dname=\"a\" -Dzookeeper.snapCount=500",
        "JVMFLAGS: \"-Dname=\\\"a\\\" -Dzookeeper.snapCount=500\"",
        "ZOO_CFG_EXTRA: name=http://a/#b snapCount=500",
        "ZOO_CFG_EXTRA: name=a,b snapCount=500",
    ] {
        let report = paste(&compose(&[variable])).zoo_cfg.expect("a report");
        assert!(report.applied.contains(&"snapCount".into()), "{variable}");
        assert_eq!(report.ignored, ["name"], "{variable}");
    }
}

#[test]
fn an_option_that_would_not_reach_zookeeper_gets_a_note() {
    let (unchanged, _) = apply(&compose(&["ZOO_MY_ID: 1"]));
    for (line, note, named) in [
        ("JVMFLAGS: -DsnapCount=5", "zoo-cfg-unread", "-DsnapCount"),
        ("JVMFLAGS: -Dzookeeper.snapcount=5", "zoo-cfg-unread", "-Dzookeeper.snapcount"),
        ("JVMFLAGS: -Dzookeeper.tickTime=5", "zoo-cfg-unread", "-Dzookeeper.tickTime"),
        ("JAVA_OPTS: -Dzookeeper.snapCount=5", "zoo-cfg-stray-option", "-Dzookeeper.snapCount"),
        ("KAFKA_OPTS: -Dreadonlymode.enabled=1", "zoo-cfg-stray-option", "-Dreadonlymode.enabled"),
    ] {
        let text = compose(&["ZOO_MY_ID: 1", line]);
        assert_eq!(apply(&text).0, unchanged, "{line}");
        let notes = paste(&text).zoo_cfg.expect("a report").notes;
        assert_eq!((&*case(&notes[1]), &*notes[1].args["key"]), (note, named));
    }

    let beside_a_file = paste(&format!("{CLEAN}export JVMFLAGS=-Xmx1g\n")).zoo_cfg;
    assert_eq!(beside_a_file.expect("a report").ignored, ["-Xmx1g"]);
}

#[test]
fn the_order_of_the_variables_does_not_decide_which_one_wins() {
    for (winner, loser, expected) in [
        ("ZOO_CFG_EXTRA: tickTime=700", "ZOO_TICK_TIME: 500", "tick 700ms"),
        ("ZOO_CFG_EXTRA: snapCount=7", "JVMFLAGS: -Dzookeeper.snapCount=5", "snap-count 7"),
        (
            "JVMFLAGS: -Dzookeeper.snapCount=7",
            "SERVER_JVMFLAGS: -Dzookeeper.snapCount=5",
            "snap-count 7",
        ),
        (
            "JVMFLAGS: -Dreadonlymode.enabled=true",
            "ZOO_CFG_EXTRA: readonlymode.enabled=false",
            "read-only-mode on",
        ),
    ] {
        for lines in [[winner, loser], [loser, winner]] {
            assert!(apply(&compose(&lines)).0.contains(&format!("{expected}\n")), "{lines:?}");
        }
    }
}

#[test]
fn a_mounted_file_replaces_the_variables_of_the_official_image() {
    let variables = compose(&["ZOO_TICK_TIME: 500", "JVMFLAGS: -Dzookeeper.snapCount=7"]);
    for mount in ["./zoo.cfg:/conf/zoo.cfg:ro", "target: /conf/zoo.cfg"] {
        let (script, notes) = apply(&format!("{variables}    volumes:\n      - {mount}\n"));
        assert_eq!(script, apply("snapCount=7").0);
        assert_eq!(notes, "zoo-cfg-environment zoo-cfg-mounted");
    }
    for mount in ["./conf/zoo.cfg:/tmp/zoo.cfg", "./members:/conf/zoo.cfg.dynamic"] {
        let text = format!("{variables}    volumes:\n      - {mount}\n");
        assert_eq!(apply(&text), apply(&variables), "{mount}");
    }
}

#[test]
fn the_form_keeps_groups_and_weights_in_step_with_the_voters() {
    let setting = |key: &str, text: &str| Change::Setting { key: key.into(), text: text.into() };
    let mut script =
        "zablab script 2\ngiven servers 4\ngiven site a: 1,2\ngiven site b: 3,4\n".to_owned();
    script += "start all\n";
    for (change, expected) in [
        (setting("hierarchy", "on"), "group 1,2: 1; group 3,4: 2"),
        (setting("weight.4", " ２ "), "group 1,2: 1; group 3,4: 2; weight 4: 2"),
        (Change::Servers { count: 5 }, "group 1,2: 1; group 3..5: 2; weight 4: 2"),
        (setting("group.5", "3"), "group 1,2: 1; group 3,4: 2; group 5: 3; weight 4: 2"),
        (Change::Servers { count: 3 }, "group 1,2: 1; group 3: 2"),
        (setting("hierarchy", ""), ""),
    ] {
        let scenario = edit(&script, Some(change));
        assert_eq!((&scenario.rejected, &scenario.diagnostics[..]), (&None, &[][..]), "{expected}");
        script = scenario.script;
        let givens = script.lines().filter_map(|line| line.strip_prefix("given "));
        let lines: Vec<&str> = givens.filter(|it| it.starts_with(['g', 'w'])).collect();
        assert_eq!(lines.join("; "), expected);
    }

    let script = "given servers 2\ngiven group all: 1\ngiven weight 1: 0\n";
    for (key, text, issue) in [
        ("weight.2", "0", "no-weight"),
        ("weight.2", "-1", "expected-number"),
        ("group.7", "1", "no-server"),
    ] {
        let rejected = edit(script, Some(setting(key, text))).rejected.expect("an invalid value");
        assert_eq!(case(&rejected), issue);
    }
}

#[test]
fn the_form_takes_sizes_and_speeds_with_their_units() {
    let setting = |key: &str, text: &str| {
        edit(SCRIPT, Some(Change::Setting { key: key.into(), text: text.into() }))
    };
    for (key, text, shown) in [
        ("dataSize", "500 MB", "500MB"),
        ("dataSize", "２ GB", "2GB"),
        ("linkSpeed", "100Mbit/s", "100Mbit/s"),
        ("linkSpeed", "", "1Gbit/s"),
        ("diskSpeed", "50 MB/s", "50MB/s"),
    ] {
        let scenario = setting(key, text);
        assert_eq!((scenario.rejected, &*scenario.setup.settings[key]), (None, shown));
    }
    for (key, text) in [("dataSize", "much"), ("dataSize", "9TB"), ("linkSpeed", "0")] {
        let scenario = setting(key, text);
        assert_eq!((scenario.rejected.is_some(), &*scenario.script), (true, SCRIPT), "{text}");
    }
}

#[test]
fn another_format_gives_its_settings_and_no_conclusion() {
    let (excerpt, _) = apply("initLimit=7\nsyncLimit=3\n");
    for text in [
        "[worker]\ndataDir = \"/app\"\n[zookeeper]\nnodes = 5\ninitLimit = 7\nsyncLimit = 3\n",
        "zookeeper {\n  dataDir = /d\n  initLimit = 7\n  syncLimit = 3\n}\n",
    ] {
        assert_eq!(apply(text), (excerpt.clone(), "zoo-cfg-foreign".to_owned()), "{text}");
    }
}

#[test]
fn a_whole_file_without_servers_says_so() {
    let (_, notes) = apply("tickTime=500\ndataDir=/d\n");
    assert_eq!(notes, "zoo-cfg-no-servers");
}

#[test]
fn a_reference_has_only_the_value_that_compose_gives_it() {
    let tick = |value: &str| paste(&compose(&[&format!("ZOO_TICK_TIME: {value}")])).script;
    assert!(tick("${A:-${B:-700}}").contains("given tick 700ms"));
    assert!(tick("${A-700}").contains("given tick 700ms"));
    assert!(!tick("${TICK:?use 500-3000}").contains("given tick 3s"));
}

#[test]
fn a_prefixed_key_has_no_effect_in_zoo_cfg() {
    let (script, _) = apply(&compose(&["ZOO_CFG_EXTRA: zookeeper.skipACL=yes"]));
    assert!(!script.contains("skip-acl"), "{script}");
}
