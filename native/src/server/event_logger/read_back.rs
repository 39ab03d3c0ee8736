//! Gives the lines that a test logs to the log reader.

use std::io::{self, Write};
use std::sync::mpsc::{self, Sender};

use tracing::info;
use zablab_explain::{Reader, Report};

struct Lines(Sender<Vec<u8>>);

impl Write for Lines {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.send(bytes.to_vec()).map_err(io::Error::other)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Returns the report on a log of server 1 that continues with the lines that `log` writes.
pub fn explain(log: impl FnOnce()) -> Report {
    let (sender, lines) = mpsc::channel();
    let subscriber = tracing_subscriber::fmt()
        .with_target(false)
        .with_ansi(false)
        .with_writer(move || Lines(sender.clone()))
        .finish();
    tracing::subscriber::with_default(subscriber, || {
        info!("this server's id is 1");
        log();
    });

    let text: Vec<u8> = lines.try_iter().flatten().collect();
    let mut reader = Reader::default();
    reader.add(&mut &text[..]).expect("a short log");
    Report::new(reader).expect("a server's log")
}

/// Returns the topics of the findings in the order of their names.
pub fn topics(report: &Report) -> Vec<&'static str> {
    let mut topics: Vec<_> = report.summary.findings.iter().map(|it| it.topic).collect();
    topics.sort_unstable();
    topics
}
