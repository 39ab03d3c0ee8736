//! Replays servers that throttle their clients, defer replies and keep waiting clients alive.

use zablab_core::process::Input;
use zablab_core::recording::{Content, Reader, RecordedInput};
use zablab_core::wire::client::CreateMode;
use zablab_harness::requests::new_znode;

use super::*;

fn has_keep_alive(run: &Run) -> io::Result<bool> {
    let mut reader = Reader::default();
    reader.push(&fs::read(run.ensemble.dir().join("live.zrec"))?);
    let is_keep_alive = |input: &RecordedInput| match input {
        RecordedInput::Input(Input::Bytes { chunk, .. }) => chunk.is_empty(),
        _ => false,
    };
    let mut records = std::iter::from_fn(|| reader.next_record().expect("a valid file"));
    Ok(records.any(|record| match record.content {
        Content::Batch(batch) => batch.inputs.iter().any(is_keep_alive),
        _ => false,
    }))
}

#[test]
fn an_overloaded_ensemble_replays() -> io::Result<()> {
    let run = Run::start(3, "4s", STARTUP_TIMEOUT);
    for id in run.ensemble.ids() {
        let path = run.ensemble.server_dir(id).join("zoo.cfg");
        let limits = "globalOutstandingLimit=120\nmaxBatchSize=20\n";
        fs::write(&path, fs::read_to_string(&path)? + limits)?;
    }
    run.control.restart();

    let follower = run.ensemble.follower();
    let mut clients: Vec<RawSession> = (0..20).map(|_| run.ensemble.connect(follower)).collect();
    let child = MultiOp::Create(new_znode("/n", None, CreateMode::PersistentSequential));
    let list = Request::GetChildren { path: "/".into(), watch: false };
    clients[0].pipeline(&vec![set_data("/", 1); 200])?;
    clients[0].pipeline(&[Request::Multi(vec![child; 2000]), list.clone(), set_data("/", 2)])?;

    for attempt in 0.. {
        if has_keep_alive(&run)? {
            break;
        }
        assert!(attempt < 50, "no client has had to wait");

        // The follower finds all requests at once, when it is time to keep clients alive.
        run.control.perform(&format!("pause {follower}"));
        clients.iter_mut().try_for_each(|client| client.send(&list).map(drop))?;
        thread::sleep(Duration::from_millis(500));
        run.control.perform("resume all");
        assert!(clients.iter_mut().all(|client| client.next_header().is_some()));
    }
    run.check("overload", &mut Synchronizations::default());
    Ok(())
}
