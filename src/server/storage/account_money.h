#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "platform/base/instant.h"
#include "platform/journal/journal.h"

// The money of agencies, resellers and billing accounts against the sales journal, in a data folder
// that is not in use. Their ledger is another store, which a restore can leave ahead of the sales.
// It is not rewound, since it also has real payments. What the journal lacks is reversed instead.

namespace chepiao::app {

// For a folder whose journal was cut after row `last` of `whole`. It reverses what agencies' tasks
// paid and got back in the removed rows, and must come before the next function.
void reverse_task_fares(std::filesystem::path const& folder,
                        journal::log& whole,
                        std::uint64_t last);

// Reverses the sales and refunds on account that the journal lacks. Returns the lines for the
// restore report about all reversals; none if there are none.
std::string reverse_unmatched_postings(std::filesystem::path const& folder, instant restored_to);

// What is wrong with the sales and refunds on account since this row; nothing if it has them all.
std::optional<std::string> account_money_flaw(std::filesystem::path const& folder,
                                              std::uint64_t after_row);

}  // namespace chepiao::app
