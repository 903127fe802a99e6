//! Chooses the config type of each `Number` parameter from its uses.
//!
//! For CloudFormation such a value is text: `!Sub mysql${Version}` with 8.0 is `mysql8.0`, which a number would turn into
//! `mysql8`. A parameter is therefore a string unless a use needs a number and the conversion is safe for all uses.
//! It also stays a string if 0 can differ from its default, because TypeScript reads `config.getNumber(key) || DEFAULT`.

use std::collections::HashMap;

use super::shape::Shape;
use crate::template::Parameter;

/// The kinds of places that read one parameter.
#[derive(Clone, Copy, Default)]
pub(super) struct Uses {
    integer: bool,
    fraction: bool,
    text: bool,
}

impl Uses {
    pub fn add(&mut self, expected: &Shape) {
        match expected {
            Shape::Integer => self.integer = true,
            Shape::Number => self.fraction = true,
            Shape::List(item) => self.add(item),
            _ => self.text = true,
        }
    }
}

/// Returns the type of `Ref` for a parameter.
pub(super) fn shape(parameter: &Parameter, uses: &HashMap<&str, Uses>) -> Shape {
    let uses = uses.get(parameter.name.as_str()).filter(|_| parameter.is_number && !parameter.is_ssm_name);
    let mut defaults = parameter.default.iter().flat_map(|default| default.split(','));
    let loses_zero = parameter.admits_zero && !parameter.is_list && defaults.clone().any(|it| it.parse() != Ok(0.0));
    let scalar = match uses {
        _ if loses_zero => Shape::String,
        // An integer has one spelling, so it can be text too, but Pulumi does not convert the items of a list.
        Some(uses @ Uses { integer: true, .. })
            if !(uses.text && parameter.is_list) && defaults.all(|it| it.trim().parse::<i64>().is_ok()) =>
        {
            Shape::Integer
        }
        Some(Uses { text: false, .. }) => Shape::Number,
        _ => Shape::String,
    };
    if parameter.is_list { Shape::List(Box::new(scalar)) } else { scalar }
}
