//! Reads that wait behind a write, and whose replies exceed what a connection may queue.

use zablab_core::limits::CLIENT_QUEUE_BYTES_MAX;
use zablab_core::wire::client::{ReadOp, Request};
use zablab_harness::Ensemble;
use zablab_harness::requests::{create, get_data, set_data};

const LEN: usize = 40_000;

#[test]
fn a_client_that_reads_promptly_gets_every_reply() {
    let ensemble = Ensemble::configured(1, "preAllocSize=64\n");
    let mut client = ensemble.connect(1);
    client.expect_success(&create("/a"));

    // The requests are small enough to arrive together, before the first write commits.
    let reads = Request::MultiRead(vec![ReadOp::GetData { path: "/a".into(), watch: false }; 10]);
    let count = CLIENT_QUEUE_BYTES_MAX as usize / (10 * LEN) + 30;
    let writes = [set_data("/a", LEN), set_data("/a", 0)];
    let requests = [&writes[..1], &vec![reads; count], &writes[1..], &[get_data("/a")]].concat();
    client.pipeline(&requests).expect("every request is answered");
}
