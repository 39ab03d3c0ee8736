//! Runs the WebAssembly tests in Chromium. Built only for `wasm32`.
#![cfg(target_arch = "wasm32")]

mod common;
mod objects;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test::wasm_bindgen_test]
fn a_thousand_seeds_give_the_same_trace_in_chromium() {
    common::assert_trace_hash_matches_recorded();
}
