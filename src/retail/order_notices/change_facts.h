#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "notify/outbox/letter.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// The facts for a message about a changed schedule, delay, platform or connection of these tickets
// (bit i: ticket i). Empty if none of them is held or sold any more.
std::map<std::string, std::string> change_facts(outbound::letter_kind,
                                                stored_order const&,
                                                std::uint64_t tickets,
                                                outbound::language);

// The facts `delay`, `departs` and `arrives` of the order's trains that leave late; else none.
std::map<std::string, std::string> delay_facts(stored_order const&);

}  // namespace chepiao
