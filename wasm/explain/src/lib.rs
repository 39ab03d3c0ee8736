//! JavaScript bindings of the log reader. Results are JSON, and errors are message keys.

use std::io::{self, Read};

use serde::Serialize;
use wasm_bindgen::prelude::*;
use zablab_explain::{BYTES_MAX, Error, Reader, Report};

#[wasm_bindgen]
extern "C" {
    /// An object whose `read(buffer)` fills the buffer, and returns the number of bytes.
    pub type Source;

    #[wasm_bindgen(method, catch, js_name = read)]
    fn fill(this: &Source, buffer: &mut [u8]) -> Result<usize, JsValue>;
}

impl Read for Source {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.fill(buffer).map_err(|_| io::ErrorKind::Other.into())
    }
}

fn error_key(error: Error) -> String {
    match error {
        Error::TooLarge => "tooLarge",
        Error::NotALog => "notALog",
        _ => "unreadable",
    }
    .to_owned()
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings")
}

/// Grows the memory once for an input of this size. The allocator would grow it in small steps, and
/// each of them makes the browser collect garbage. Pages that stay unused cost no physical memory.
fn grow_memory(input_bytes: usize) {
    let mut block = Vec::<u8>::new();
    // On failure, the memory grows as it is needed.
    let _ = block.try_reserve_exact(2 * input_bytes);
    std::hint::black_box(&block);
}

/// Collects the files of one ensemble.
#[wasm_bindgen]
pub struct LogReader(Reader);

#[wasm_bindgen]
impl LogReader {
    /// Fails at once if the total size of the files exceeds the limit.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: f64) -> Result<LogReader, String> {
        if bytes > BYTES_MAX as f64 {
            return Err(error_key(Error::TooLarge));
        }
        grow_memory(bytes as usize);
        Ok(LogReader(Reader::default()))
    }

    /// Reads one file.
    pub fn add(&mut self, mut source: Source) -> Result<(), String> {
        self.0.add(&mut source).map_err(error_key)
    }

    /// Explains the files.
    pub fn finish(self) -> Result<LogReport, String> {
        Report::new(self.0).map(LogReport).map_err(error_key)
    }
}

/// The explained logs.
#[wasm_bindgen]
pub struct LogReport(Report);

#[wasm_bindgen]
impl LogReport {
    /// Returns the conclusions.
    pub fn summary(&self) -> String {
        json(&self.0.summary)
    }

    /// Returns the explained lines at these positions.
    pub fn explained(&self, positions: &[u32]) -> String {
        json(
            &positions
                .iter()
                .filter_map(|it| self.0.explained_row(*it))
                .collect::<Vec<_>>(),
        )
    }

    /// Returns a range of all lines.
    pub fn lines(&self, from: u32, to: u32) -> String {
        json(&self.0.rows(from..to))
    }

    /// Returns the state at a position, or `null`. Its chart shows the incident, if one is given.
    pub fn moment(&self, position: u32, incident: Option<usize>) -> String {
        json(&self.0.moment(position, incident))
    }
}
