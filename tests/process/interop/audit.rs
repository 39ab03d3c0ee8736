//! Checks the audit log for operations sent by kazoo.

use std::fs;
use std::time::Duration;

use zablab_harness::Standalone;

use super::clients::kazoo;

const TIMEOUT: Duration = Duration::from_secs(60);

#[test]
fn audit_log_records_users_and_operations() {
    let server = Standalone::started("audit.enable=true\n");
    kazoo("audit.py", &[&format!("127.0.0.1:{}", server.port)], TIMEOUT);
    server.expect("stop", 0);
    let log = fs::read_to_string(server.path("data/zookeeper_audit.log"));
    let log = log.expect("audit log exists");
    let expected = [
        "serverStart result=success",
        "create znode=/a znode_type=persistent result=success",
        "setData znode=/a result=success",
        "create znode=/a/e0000000000 znode_type=ephemeral_sequential result=success",
        "create znode=/b znode_type=persistent result=success",
        "delete znode=/b result=success",
        "multiOperation result=failure",
        "setAcl znode=/a acl=world:anyone:r result=success",
        "setData znode=/a result=failure",
        "ephemeralZNodeDeletionOnSessionCloseOrExpire znode=/a/e0000000000 result=success",
        "serverStop result=invoked",
    ];
    let what = log.lines().filter_map(|line| Some(line.split_once("\toperation=")?.1));
    assert_eq!(what.collect::<Vec<_>>(), expected.map(|line| line.replace(' ', "\t")));
    assert_eq!(log.matches("\tuser=bob,127.0.0.1\tip=127.0.0.1\t").count(), 8, "{log}");
}
