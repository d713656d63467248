#include "agency/dispatch/book.h"
#include "agency/dispatch/fields.h"

namespace chepiao::agency {
namespace {

constexpr auto kBytesOfTask = std::size_t{256};  // most need less

void save_lines(book const& b, field_writer& file) {
  file(std::uint32_t{static_cast<std::uint32_t>(b.lines.size())});
  for (auto const& [office, line] : b.lines) {
    file(office), file(line.now()), file(std::uint64_t{line.users()});
    line.each_turn([&](account_id user, std::uint64_t turn) { file(user), file(turn); });
  }
}

void save_money(book const& b, field_writer& file) {
  for (auto i = 0; i < kSavedFunds; ++i) {
    file(b.money.balance(static_cast<fund>(i)));
  }
  file(std::uint64_t{b.money.users().size()});
  for (auto const& [user, own] : b.money.users()) {
    file(user), fields(file, own);
  }
}

struct simple_ids {
  std::vector<terminal_id> terminals;
  std::vector<task_id> tasks;  // last taken by a simple terminal
};

simple_ids find_simple(book const& b) {
  auto out = simple_ids{};
  for (auto const& [id, row] : b.terminals.all()) {
    if (row.terms.is_simple) {
      out.terminals.push_back(id);
    }
  }
  b.tasks.each([&](task_row const& row) {
    if (row.was_taken_by_simple()) {
      out.tasks.push_back(row.id());
    }
  });
  return out;
}

std::vector<terminal_id> find_assigned(book const& b) {
  auto out = std::vector<terminal_id>{};
  for (auto const& [id, row] : b.terminals.all()) {
    if (!row.terms.assigned.is_empty()) out.push_back(id);
  }
  return out;
}

struct feature_ids {
  std::vector<terminal_id> terminals;
  std::vector<task_id> tasks;
};

feature_ids find_features(book const& b) {
  auto out = feature_ids{};
  for (auto const& [id, row] : b.terminals.all()) {
    if (row.terms.features.any()) out.terminals.push_back(id);
  }
  b.tasks.each([&](task_row const& row) {
    if (row.wish().needs.any()) out.tasks.push_back(row.id());
  });
  return out;
}

void save_features(book const& b, feature_ids const& ids, field_writer& file) {
  file(ids.terminals);
  for (auto const id : ids.terminals) {
    file(b.terminals.find(id)->terms.features);
  }
  file(ids.tasks);
  for (auto const id : ids.tasks) {
    file(b.tasks.find(id)->wish().needs);
  }
}

// The oldest format that has room for everything.
std::uint8_t snapshot_format(simple_ids const& simple,
                             std::vector<terminal_id> const& assigned,
                             feature_ids const& features) {
  if (!features.terminals.empty() || !features.tasks.empty()) return kSnapshotFormatWithFeatures;
  if (!assigned.empty()) return kSnapshotFormatWithAssignments;
  return simple.terminals.empty() && simple.tasks.empty() ? kSnapshotFormat
                                                          : kSnapshotFormatWithSimple;
}

}  // namespace

// The order: counters, terminals, turns, money, tasks, then what will be forgotten.
void dispatcher::save(byte_writer& out) const {
  auto const& b = *book_;
  out.reserve(out.bytes().size() + b.tasks.size() * kBytesOfTask);
  auto file = field_writer{out};
  auto const simple = find_simple(b);
  auto const assigned = find_assigned(b);
  auto const features = find_features(b);
  auto const format = snapshot_format(simple, assigned, features);
  file(format);
  file(b.next_task), file(b.next_lease), file(b.given);
  file(std::uint64_t{b.terminals.all().size()});
  for (auto const& [id, row] : b.terminals.all()) {
    fields(file, row);
  }
  save_lines(b, file);
  save_money(b, file);
  file(std::uint64_t{b.tasks.size()});
  b.tasks.each([&](task_row const& row) {
    fields(file, row);
    file(row.where == whereabouts::resting ? row.due : instant{});
  });
  file(std::uint64_t{b.over.size()});
  for (auto const& each : b.over) {
    file(each.at), file(each.task);
  }
  file(std::uint64_t{b.paid.size()});
  for (auto const& each : b.paid) {
    auto const what = b.paid_requests.find(each.request).value();
    file(each.at), file(each.request), fields(file, what);
  }
  if (format >= kSnapshotFormatWithSimple) {
    file(simple.terminals), file(simple.tasks);
    for (auto const id : simple.tasks) {
      file(b.tasks.find(id)->simple_terminal);
    }
  }
  if (format >= kSnapshotFormatWithAssignments) {
    file(assigned);
    for (auto const id : assigned) {
      auto const& to = b.terminals.find(id)->terms.assigned;
      file(to.administrator), file(to.user);
    }
  }
  if (format >= kSnapshotFormatWithFeatures) {
    save_features(b, features, file);
  }
}

}  // namespace chepiao::agency
