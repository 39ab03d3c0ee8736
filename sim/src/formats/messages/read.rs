//! From a JSON object to a request within its limits.
//!
//! Not derived: serde's readers for tagged and flattened types, and the printing of floats that
//! their errors need, would be a thirtieth of the page's module.

use serde_json::Value;
use zablab_core::types::{Mono, ServerId};

use super::{Envelope, ExportForm, MessageError, REQUEST_LEN_MAX, Request, Source, Steps, VERSION};
use crate::formats::SAFE_INTEGER_MAX;
use crate::formats::zlab::Exact;
use crate::script::STEPS_MAX;

type Read<T> = Result<T, MessageError>;

pub(super) fn envelope(object: &Value) -> Read<Envelope> {
    let unnumbered = Fields { object, id: None };
    let id = unnumbered.number("id");
    let fields = Fields { object, id: id.as_ref().ok().copied() };
    match fields.number("v")? {
        VERSION => Ok(Envelope { id: id?, ask: fields.request()? }),
        version => Err(MessageError::Version { version, id: fields.id }),
    }
}

struct Fields<'a> {
    object: &'a Value,
    /// Of the request, for its errors.
    id: Option<u64>,
}

impl Fields<'_> {
    fn request(&self) -> Read<Request> {
        Ok(match self.text("do")?.as_str() {
            "open" => Request::Open(self.source()?),
            "advance" => Request::Advance {
                until_us: Mono(self.number("until_us")?),
                max_steps: self.at_most("max_steps", STEPS_MAX)?,
            },
            "step" => Request::Step(self.steps()?),
            "act" => Request::Act {
                line: self.text("line")?,
                at_us: self.optional("at_us", Self::number)?.map(Mono),
            },
            "seek" => Request::Seek {
                branch: self.number("branch")?,
                position: self.number("position")?,
                forget: self.optional("forget", Self::flag)?.unwrap_or(false),
            },
            "frames" => Request::Frames {
                branch: self.number("branch")?,
                from: self.number("from")?,
                to: self.number("to")?,
            },
            "view" => Request::View { server: self.optional("server", Self::server)? },
            "predict" => Request::Predict { line: self.text("line")? },
            "check" => Request::Check { predicate: self.text("predicate")? },
            "export" => Request::Export { r#as: self.export_form()? },
            other => return Err(self.wrong(format!("{other:?} is no request"))),
        })
    }

    fn source(&self) -> Read<Source> {
        let field = self.one_of(&["script", "played", "zlab", "link"])?;
        self.text(field).map(match field {
            "script" => Source::Script,
            "played" => Source::Played,
            "zlab" => Source::Zlab,
            _ => Source::Link,
        })
    }

    fn steps(&self) -> Read<Steps> {
        if self.one_of(&["count", "step"])? == "count" {
            return self.at_most("count", STEPS_MAX).map(Steps::Count);
        }
        let exact = Exact::try_from(self.text("step")?);
        exact.map(Steps::Step).map_err(|error| self.wrong(error.to_string()))
    }

    fn export_form(&self) -> Read<ExportForm> {
        match self.text("as")?.as_str() {
            "zlab" => Ok(ExportForm::Zlab),
            "script" => Ok(ExportForm::Script),
            "jsonl" => Ok(ExportForm::Jsonl),
            _ => Err(self.must_be("as", "zlab, script or jsonl")),
        }
    }

    fn has(&self, field: &str) -> bool {
        !self.object[field].is_null()
    }

    fn one_of(&self, fields: &[&'static str]) -> Read<&'static str> {
        let mut present = fields.iter().filter(|field| self.has(field));
        match (present.next(), present.next()) {
            (Some(field), None) => Ok(field),
            _ => Err(self.wrong(format!("exactly one of {} is needed", fields.join(", ")))),
        }
    }

    fn optional<T>(
        &self,
        field: &'static str,
        read: fn(&Self, &'static str) -> Read<T>,
    ) -> Read<Option<T>> {
        self.has(field).then(|| read(self, field)).transpose()
    }

    fn text(&self, field: &str) -> Read<String> {
        let text = self.object[field].as_str().ok_or_else(|| self.must_be(field, "a text"))?;
        match text.len() {
            ..=REQUEST_LEN_MAX => Ok(text.to_owned()),
            len => Err(MessageError::TooLong { len }),
        }
    }

    fn flag(&self, field: &str) -> Read<bool> {
        self.object[field].as_bool().ok_or_else(|| self.must_be(field, "true or false"))
    }

    fn server(&self, field: &str) -> Read<ServerId> {
        let sid = self.object[field].as_i64();
        sid.map(ServerId).ok_or_else(|| self.must_be(field, "a whole number"))
    }

    fn number(&self, field: &'static str) -> Read<u64> {
        self.at_most(field, SAFE_INTEGER_MAX)
    }

    fn at_most(&self, field: &'static str, max: u64) -> Read<u64> {
        match self.object[field].as_u64() {
            Some(value) if value <= max => Ok(value),
            Some(value) => Err(MessageError::TooGreat { field, value, max, id: self.id }),
            None => Err(self.must_be(field, "a whole number, 0 or more")),
        }
    }

    fn must_be(&self, field: &str, what: &str) -> MessageError {
        self.wrong(format!("{field} must be {what}"))
    }

    fn wrong(&self, why: String) -> MessageError {
        MessageError::Syntax { why, id: self.id }
    }
}
