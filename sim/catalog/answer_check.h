#pragma once

#include "sales/command/command.h"
#include "sim/catalog/model.h"

namespace chepiao::sim::catalog {

// Whether the model is sure that the command must be granted. It is sure of simple holds with
// enough free seats, and of whole refunds before departure.
bool must_be_granted(model const&, command_body const&, instant now);

// Checks that a change of a booking's legs is not refused for a reason that does not apply. Its
// stops are those of the plan in force. Throws `wrong`.
void check_refused(model const&, change_tickets const&, refusal_id, instant now);

// Checks that a granted command did what was asked, at the stations that its caller meant. The
// model has folded its record. Throws `wrong`.
void check_granted(model const&, command_body const&);

}  // namespace chepiao::sim::catalog
