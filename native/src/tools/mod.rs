//! The command-line tools. They work with Zablab and with ZooKeeper.
//!
//! | Module | Commands | Replaces |
//! | --- | --- | --- |
//! | [`control`] | `start`, `stop`, `restart`, `status`, `print-cmd` | `zkServer.sh` |
//! | [`survey`] | `status` with a list of servers | |
//! | [`purge`] | `purge` | `zkCleanup.sh` |
//! | [`dump`] | `dump` | `zkTxnLogToolkit.sh`, `zkSnapShotToolkit.sh` |
//! | [`shell`] | `cli` | `zkCli.sh` |
//! | [`bench`](mod@bench) | `bench` | |

pub mod bench;
pub mod control;
mod data_dir;
pub mod dump;
pub mod purge;
pub mod shell;
pub mod survey;
