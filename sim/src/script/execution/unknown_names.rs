//! Encodes an unknown server or site in [`Failure::Unknown`], which released programs match on.

use zablab_core::types::ServerId;

use crate::script::Failure;
use crate::script::syntax::args::SiteName;

const SERVER_PREFIX: &str = "server ";
const SITE_PREFIX: &str = "site ";

impl Failure {
    pub(crate) fn unknown_server(sid: ServerId) -> Failure {
        Failure::Unknown { name: format!("{SERVER_PREFIX}{sid}") }
    }

    pub(crate) fn as_unknown_server(&self) -> Option<ServerId> {
        let Failure::Unknown { name } = self else { return None };
        name.strip_prefix(SERVER_PREFIX)?.parse().ok().map(ServerId)
    }

    pub(crate) fn unknown_site(site: &SiteName) -> Failure {
        Failure::Unknown { name: format!("{SITE_PREFIX}{site}") }
    }

    pub(crate) fn as_unknown_site(&self) -> Option<&str> {
        let Failure::Unknown { name } = self else { return None };
        Some(name.strip_prefix(SITE_PREFIX)?.trim_matches('"'))
    }
}
