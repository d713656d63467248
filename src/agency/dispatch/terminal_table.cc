#include "agency/dispatch/terminal_table.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

constexpr auto kWhole = std::uint32_t{1'024};
constexpr auto kPaceMax = std::int64_t{3'600'000};

// An eighth of what is new, the rest as it was.
std::uint32_t moving_average(std::uint32_t before, std::uint32_t latest) {
  return (7 * before + latest) / 8;
}

// Moves it to where it belongs by now, or takes it out.
void stand(rota& list,
           terminal_row const& row,
           std::optional<preference>& place,
           std::optional<preference> const& next) {
  if (place == next) {
    return;
  }
  if (place && next) {
    auto entry = list.extract(*place);
    entry.key() = *next;
    list.insert(std::move(entry));
  } else if (next) {
    list.emplace(*next, &row);
  } else {
    list.erase(*place);
  }
  place = next;
}

}  // namespace

void terminal_row::note_success(task_type type, milliseconds took) {
  auto const latest =
      static_cast<std::uint32_t>(std::clamp(took.count(), std::int64_t{1}, kPaceMax));
  auto& known = pace[pace_index(type)];
  known = known == 0 ? latest : std::max(1U, moving_average(known, latest));
  failing = moving_average(failing, 0);
  ++done;
}

void terminal_row::note_failure() {
  failing = moving_average(failing, kWhole);
  ++failed;
}

terminal_row const* terminal_table::find(terminal_id id) const {
  auto const found = rows_.find(id);
  return found == rows_.end() ? nullptr : &found->second;
}

terminal_row& terminal_table::put(terminal_id id, terminal_terms const& terms) {
  auto& row = rows_[id];
  auto const is_new = row.id == terminal_id{};
  if (is_new || row.terms.office != terms.office) {
    if (!is_new) {
      auto& before = offices_[row.terms.office];
      std::erase(before.terminals, &row);
      stand(before.turns, row, row.in_turns, std::nullopt);
      stand(before.loads, row, row.in_loads, std::nullopt);
      stand(before.free, row, row.in_free, std::nullopt);
    }
    auto& list = offices_[terms.office].terminals;
    list.insert(std::ranges::upper_bound(list, id, {}, [](auto const* x) { return x->id; }), &row);
  }
  for (auto const who : {row.terms.assigned.administrator, row.terms.assigned.user}) {
    if (who != account_id{}) offices_.at(row.terms.office).assignees.extract(who);
  }
  auto& assignees = offices_.at(terms.office).assignees;
  for (auto const who : {terms.assigned.administrator, terms.assigned.user}) {
    if (who != account_id{}) assignees.insert(who);
  }
  row.office_assignees = &assignees;
  row.id = id;
  row.terms = terms;
  recount(row);
  return row;
}

void terminal_table::recount(terminal_row& row) {
  auto& there = offices_.at(row.terms.office);
  auto const by = [&](std::uint64_t score, bool is_there) {
    return is_there ? std::optional{preference{score, row.given, row.id}} : std::nullopt;
  };
  stand(there.turns, row, row.in_turns, by(row.given, row.has_room()));
  stand(there.loads, row, row.in_loads, by(row.load(), row.has_room()));
  stand(there.free, row, row.in_free, by(row.given, row.is_free()));
}

terminal_table::office_row const& terminal_table::at(office_no office) const {
  static auto const kNobody = office_row{};
  auto const found = offices_.find(office);
  return found == offices_.end() ? kNobody : found->second;
}

}  // namespace chepiao::agency
