//! `cargo xtask bench --recording`: measures what the recording of `zablab up` adds to a write.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::binary::release;
use crate::os::POSIX_SHELL;
use crate::shell::{Result, output};

/// The number of measurements of each variant. They alternate, so that drift affects both alike.
const ROUNDS: usize = 7;
/// The largest acceptable increase of the median latency, in percent.
const OVERHEAD_PERCENT_MAX: f64 = 10.0;
/// Runs inside `zablab up`. It writes too little to fill the recording.
const WORKLOAD: &str =
    "zablab bench set --server \"$ZABLAB_SERVERS\" --rate 1000 --duration 5 --znodes 100 --json";

/// Measures `binary`, or else a release build. Fails if the overhead is too high.
pub fn measure(binary: Option<&String>) -> Result {
    let binary = binary.map_or_else(release, |path| Ok(PathBuf::from(path)))?;
    let mut off = Vec::new();
    let mut on = Vec::new();
    for round in 0..ROUNDS {
        off.push(median_write_ms(&binary, &["--no-record"])?);
        on.push(median_write_ms(&binary, &[])?);
        println!("not recorded {:.3} ms, recorded {:.3} ms", off[round], on[round]);
    }

    let off = median(off);
    let on = median(on);
    let percent = (on / off - 1.0) * 100.0;
    println!("median write at 1,000 per second: {off:.3} ms, recorded {on:.3} ms ({percent:+.1}%)");
    if percent > OVERHEAD_PERCENT_MAX {
        return Err(format!("recording adds more than {OVERHEAD_PERCENT_MAX}% to a write"));
    }
    Ok(())
}

fn median_write_ms(binary: &Path, options: &[&str]) -> Result<f64> {
    let mut up = Command::new(binary);
    let report = output(up.args(["up", "--temporary"]).args(options).args([
        "--",
        POSIX_SHELL,
        "-c",
        WORKLOAD,
    ]))?;
    let number = report.split_once("\"p50\":").and_then(|(_, rest)| rest.split([',', '}']).next());
    number.and_then(|it| it.parse().ok()).ok_or_else(|| format!("no median latency in: {report}"))
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}
