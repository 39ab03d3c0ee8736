//! Runs the determinism tests natively, or in Node when built for `wasm32`.

mod common;

#[cfg(target_arch = "wasm32")]
mod objects;

#[cfg(not(target_arch = "wasm32"))]
#[test]
fn a_thousand_seeds_give_the_same_trace_natively() {
    common::assert_trace_hash_matches_recorded();
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen_test::wasm_bindgen_test]
fn a_thousand_seeds_give_the_same_trace_in_node() {
    common::assert_trace_hash_matches_recorded();
}
