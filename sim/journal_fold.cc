#include "sim/journal_fold.h"

#include <memory>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "sales/booking/state/book.h"
#include "sales/engine/engine.h"

namespace chepiao::sim {
namespace {

template <typename Event>
void apply_to(book& b, Event const& e, instant at) {
  if constexpr (requires { b.apply(e, at); }) {
    b.apply(e, at);
  }
}

}  // namespace

void for_each_record(journal::log& log, std::function<void(record const&)> const& visit) {
  log.read_after(0, [&](journal::row const& row) {
    if (row.kind == journal::row_kind::data) {
      for (auto const& one : decode(row.payload)) {
        visit(one);
      }
    }
  });
}

void catch_up(order_store& store, journal::log& log) {
  auto batches = std::vector<order_store::batch>{};
  log.read_after(store.applied_seq(), [&](journal::row const& row) {
    auto records =
        row.kind == journal::row_kind::data ? decode(row.payload) : std::vector<record>{};
    batches.push_back({.seq = row.seq,
                       .records = std::make_shared<std::vector<record> const>(std::move(records))});
  });
  store.apply(batches);
}

std::uint64_t records_in(journal::log& log) {
  auto n = std::uint64_t{0};
  log.read_after(0, [&](journal::row const& row) { n += row.records; });
  return n;
}

digest256 root_of(journal::log& log, selling_rules const& rules) {
  auto alone = engine{rules, nullptr};
  for_each_record(log, [&](record const& r) { alone.apply(r); });
  return alone.state_root();
}

ledger ledger_of(journal::log& log) {
  auto folded = book{};
  for_each_record(log, [&](record const& r) {
    for (auto const& one : r.events) {
      std::visit([&](auto const& e) { apply_to(folded, e, r.at); }, one);
    }
  });
  auto image = deferred_bytes{};
  folded.save(image);
  auto const saved = image.to_vector();
  auto in = byte_reader{saved};
  auto loaded = book{};
  loaded.load(in, folded.width());
  return loaded.money_ledger();
}

}  // namespace chepiao::sim
