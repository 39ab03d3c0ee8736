//! The lab in a browser: JavaScript objects in and out, nothing else.
//!
//! A [`Core`] lives in a worker. What requests and answers are is `docs/formats.md`,
//! section 3, and `www/src/core/types.ts`. Not here: carrying requests out
//! ([`zablab_sim::lab`]), and the worker itself.

use std::cell::RefCell;
use std::panic::PanicHookInfo;

use js_sys::JSON;
use serde::Deserialize;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};
use zablab_sim::formats::messages::{Answer, Envelope, MessageError};
use zablab_sim::lab::Lab;
use zablab_sim::script;

thread_local! {
    /// What a panic said. After one only this can still be asked for.
    static LAST_PANIC: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// A lab.
#[wasm_bindgen]
#[derive(Debug, Default)]
pub struct Core {
    lab: Lab,
}

#[wasm_bindgen]
impl Core {
    /// Without a run. From now on a panic says on the console what happened.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Core {
        std::panic::set_hook(Box::new(note_panic));
        Core::default()
    }

    /// Carries a request out and answers it.
    ///
    /// # Errors
    /// Never for what a request may be: every problem is an answer.
    pub fn handle(&mut self, request: JsValue) -> Result<JsValue, JsError> {
        let text = self.answer(request);
        JSON::parse(&text).map_err(|_| JsError::new("the answer is no JSON"))
    }

    /// The same, with the answer as JSON. A text is made in a third of the time that its objects
    /// take, and goes to another thread without being taken apart and put together again.
    pub fn answer(&mut self, request: JsValue) -> String {
        let answer = match read(request) {
            Ok(request) => self.lab.answer(request),
            Err(error) => Answer::unread(&error),
        };
        answer.encode()
    }
}

/// What the last panic said, if there was one. Then the module must be loaded anew.
#[wasm_bindgen(js_name = lastPanic)]
pub fn last_panic() -> Option<String> {
    LAST_PANIC.with_borrow(Clone::clone)
}

/// The hash of the trace that a script has with a random chooser of this seed, in hex digits. It is
/// the same on every machine.
///
/// # Errors
/// The script cannot be read, or does not come true.
#[wasm_bindgen(js_name = traceHash)]
pub fn trace_hash(script: &str, seed: u64) -> Result<String, JsError> {
    let script = script::parse(script)?;
    let hash = script::trace_hash(&script, seed)?;
    Ok(format!("{hash:016x}"))
}

fn read(request: JsValue) -> Result<Envelope, MessageError> {
    let value = serde_json::Value::deserialize(serde_wasm_bindgen::Deserializer::from(request))
        .map_err(|error| MessageError::Syntax {
            why: error.to_string(),
            id: None,
        })?;
    Envelope::of_value(&value)
}

fn note_panic(info: &PanicHookInfo<'_>) {
    LAST_PANIC.with_borrow_mut(|last| *last = Some(info.to_string()));
    // It calls the console, which only a page and Node have.
    #[cfg(target_arch = "wasm32")]
    console_error_panic_hook::hook(info);
    #[cfg(not(target_arch = "wasm32"))]
    eprintln!("{info}");
}
