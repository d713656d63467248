#include "agency/dispatch/picker.h"

#include <algorithm>

#include "agency/dispatch/placement.h"
#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

// So many tasks of one user and type are looked at that this terminal had better leave to others.
constexpr auto kLooks = std::size_t{16};

// Where it is the turn of two users, the one whose task is locked to this terminal: nobody else can
// begin it.
bool comes_first(turn const& queued, turn const& in_line) {
  return queued.user == in_line.user ? queued < in_line : queued.at <= in_line.at;
}

}  // namespace

picker::picker(book const& all, terminal_row const& terminal)
    : book_{all}, terminal_{terminal}, line_{nullptr} {
  auto const found = all.lines.find(terminal.terms.office);
  if (found != all.lines.end()) {
    line_ = &found->second;
    now_ = line_->now();
  }
  doors_ = {door{}, {{}, terminal.id}};
  if (!terminal.terms.is_simple) {
    doors_.push_back(kVerifyDoor);
  }
  if (auto const group = terminal.terms.group; group != terminal_group{}) {
    doors_.push_back({group, {}});
    doors_.push_back({group, terminal.id});
  }
}

std::optional<picker::pick> picker::take() {
  auto const queued = first_queued();
  auto const in_line = first_in_line();
  if (!queued && !in_line) {
    return std::nullopt;
  }
  auto const was_queued = queued && (!in_line || comes_first(*queued, *in_line));
  auto const out = picked(was_queued ? *queued : *in_line, was_queued);
  charge(*out.task);
  return out;
}

std::optional<picker::pick> picker::take_queued() {
  auto const queued = first_queued();
  if (!queued) {
    return std::nullopt;
  }
  auto const out = picked(*queued, true);
  charge(*out.task);
  return out;
}

std::optional<picker::pick> picker::keep(std::size_t after) {
  auto const in_line = first_in_line();
  if (!in_line) {
    return std::nullopt;
  }
  // Whoever was not served in this round waits for nobody's second task, and what is left is for
  // all who ask next.
  auto const is_begun_next = after < terminal_.terms.slots;
  auto const all = book_.terminals.at(terminal_.terms.office).terminals.size();
  auto const is_plenty = line_->entries() >= gone_from_line_ + all;
  return is_begun_next || (in_line->at > now_ && is_plenty) ? std::optional{picked(*in_line, false)}
                                                            : std::nullopt;
}

std::uint64_t picker::turn_of(account_id user, std::uint64_t turn) const {
  auto const found = std::ranges::find(turns_, user, &std::pair<account_id, std::uint64_t>::first);
  return found == turns_.end() ? turn : found->second;
}

std::optional<turn> picker::first_queued() const {
  auto best = std::optional<turn>{};
  for (auto const id : terminal_.queued) {
    auto const& row = *book_.tasks.find(id);
    if (is_gone(id) || !may_do(terminal_, errand_of(row))) {
      continue;
    }
    auto const user = row.wish().user;
    auto const at = line_ == nullptr ? 0 : line_->turn_of(user);
    auto const found = turn{turn_of(user, at), user, entry_of(row).rank, id};
    best = best ? std::min(*best, found) : found;
  }
  return best;
}

std::optional<turn> picker::first_in_line() const {
  if (line_ == nullptr || line_->entries() == 0) {
    return std::nullopt;
  }
  return line_->first(
      doors_, with_implied_types(terminal_.terms.types), kLooks + gone_.size(),
      [this](account_id user, std::uint64_t turn) { return turn_of(user, turn); },
      [this](waiting_task const& task) {
        auto const& row = *book_.tasks.find(task.task);
        return !is_gone(task.task) && terminal_.terms.has_features(row.wish().needs) &&
               (terminal_.office_assignees->empty() || terminal_.serves(row.wish().user)) &&
               (task.shunned != terminal_.id || !another_could(book_, errand_of(row)));
      });
}

picker::pick picker::picked(turn const& which, bool was_queued) {
  gone_.push_back(which.task);
  gone_from_line_ += was_queued ? 0 : 1;
  auto const* const row = book_.tasks.find(which.task);
  CHECK(row != nullptr);
  return {row, was_queued};
}

void picker::charge(task_row const& row) {
  auto const user = row.wish().user;
  auto const found = std::ranges::find(turns_, user, &std::pair<account_id, std::uint64_t>::first);
  if (found != turns_.end()) {
    fair_line::charge(found->second, now_, row.wish().share);
    return;
  }
  auto turn = line_ == nullptr ? 0 : line_->turn_of(user);
  fair_line::charge(turn, now_, row.wish().share);
  turns_.emplace_back(user, turn);
}

bool picker::is_gone(task_id id) const {
  return std::ranges::find(gone_, id) != gone_.end();
}

}  // namespace chepiao::agency
