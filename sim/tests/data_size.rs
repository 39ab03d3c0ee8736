//! Tests how scripts read sizes and speeds. Those in `scripts/data-size` show that snapshots take
//! time where ZooKeeper 3.9.5 spends it, and race the same timeouts.

use zablab_sim::script;

fn commands(script: &script::Script) -> Vec<String> {
    script.lines.iter().map(|line| line.command.to_string()).collect()
}

#[test]
fn settings_print_as_they_are_read() {
    for line in [
        "data-size 0B",
        "data-size 1500MB",
        "data-size 1TB",
        "link-speed 100Mbit/s",
        "link-speed 7B/s",
        "disk-speed 2GB/s",
    ] {
        let parsed = script::parse(&format!("zablab script 2\ngiven {line}")).expect(line);
        assert_eq!(commands(&parsed).last(), Some(&format!("given {line}")));
    }
}

#[test]
fn everyday_spellings_are_read() {
    for (written, printed) in [
        ("given data-size 1.2 GB # a comment", "given data-size 1200MB"),
        ("given data-size ２G", "given data-size 2GB"),
        ("given link-speed 1 Gbps", "given link-speed 1Gbit/s"),
        ("given disk-speed 0.5 GB/s", "given disk-speed 500MB/s"),
        ("given tickTime=1.5 s", "given tick 1500ms"),
        ("advance 1 min 30 s", "advance 90s"),
        ("advance 1.5 秒", "advance 1500ms"),
        ("slow-disk 1,2 5,980 ms", "slow-disk 1,2 5980ms"),
    ] {
        let parse = |line: &str| script::parse(&format!("zablab script 2\n{line}")).expect(line);
        assert_eq!(commands(&parse(written)), commands(&parse(printed)));
    }
}

#[test]
fn an_ambiguous_unit_is_refused_with_both_readings() {
    for (line, readings) in [
        ("data-size 2Gb", "2GB for bytes or 2Gbit for bits"),
        ("link-speed 100 mb/s", "100MB/s for bytes or 100Mbit/s for bits"),
    ] {
        let error = script::parse(&format!("zablab script 2\ngiven {line}")).expect_err(line);
        assert_eq!(error.expected, readings);
    }
}

#[test]
fn a_bad_value_is_refused_with_an_example() {
    let sizes = ["", "500", "1,5GB", "-1MB", "2TB", "5MB5", "18446744073709551615GB"];
    let speeds = ["", "100", "0MB/s", "100MB", "100Mbit/m", "-1kB/s", "2TB/s"];
    let sizes = sizes.map(|it| (format!("data-size {it}"), "such as 500MB"));
    let speeds = speeds.map(|it| (format!("link-speed {it}"), "such as 100Mbit/s"));
    for (line, example) in sizes.into_iter().chain(speeds) {
        let error = script::parse(&format!("zablab script 2\ngiven {line}")).expect_err(&line);
        assert!(error.to_string().contains(example), "{line}: {error}");
    }
}
