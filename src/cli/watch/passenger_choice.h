#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "cli/watch/trouble.h"
#include "cli/watch/watch_file.h"
#include "cli/watch/wire_session.h"

namespace chepiao::upstream {

// The account's passengers that a job means, in the job's order and with the ticket types to buy.
// Namesakes are told apart by the end of their document number, then by their ticket type, and are
// never guessed. One passenger may be chosen again only for a child's ticket, which some hosts sell
// on an adult's document. Fails as `impossible`, naming the person by position, since it is logged.
or_trouble<std::vector<listed_person>> choose_passengers(std::span<wanted_person const>,
                                                         std::span<listed_person const>);

// Whether two document numbers, or their ends, agree wherever neither is masked with '*'.
bool may_be_same_document(std::string_view, std::string_view);

}  // namespace chepiao::upstream
