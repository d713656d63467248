#include "sales/booking/state/ticket_store.h"

#include <set>
#include <tuple>

#include <gtest/gtest.h>

#include "sales/booking/state/document_index.h"

namespace chepiao {
namespace {

// Every field differs from its default and from the others.
ticket_row sample_ticket(std::uint32_t departure, std::uint64_t document = 2) {
  auto t = ticket_row{};
  t.passenger = passenger_id{1};
  t.document = document_hash{document};
  t.set(ticket_row::kPriceMax, ticket_row::kPrintedMax);
  t.set_terms(minor_units{3}, rule_set_id{4}, 5);
  t.departure = departure;
  t.from = stop_index{6};
  t.to = stop_index{7};
  t.seat = seat_index{8};
  t.place_class = place_class_id{9};
  t.type = passenger_type::student;
  t.leg = 10;
  t.place = ticket_place::standing;
  t.boards_after = 11;
  t.checked_in = true;
  return t;
}

auto fields_of(ticket_row const& t) {
  return std::make_tuple(t.passenger, t.document, t.price(), t.printed(), t.public_price(),
                         t.rules(), t.marks(), t.departure, t.from, t.to, t.seat, t.place_class,
                         t.type, t.leg, t.place, int{t.boards_after}, bool{t.checked_in});
}

TEST(ticket_store, keeps_every_field_also_of_a_ticket_that_does_not_pack) {
  auto store = ticket_store{};
  store.add_slots(1);
  for (auto const departure : {12U, 1U << 30U, 13U}) {
    store.set(0, sample_ticket(departure));
    EXPECT_TRUE(fields_of(store[0]) == fields_of(sample_ticket(departure))) << departure;
  }
  store.clear(0);
  EXPECT_TRUE(fields_of(store[0]) == fields_of(ticket_row{}));
}

TEST(ticket_store, a_frozen_view_ignores_later_changes_and_reused_numbers) {
  auto store = ticket_store{};
  store.add_slots(1);
  store.set(0, sample_ticket(12));
  auto const before = store.freeze();
  store.set(0, ticket_row{});
  auto const after = store.freeze();
  store = {};
  EXPECT_TRUE(fields_of(ticket_store::cursor{before}[0]) == fields_of(sample_ticket(12)));
  EXPECT_TRUE(fields_of(ticket_store::cursor{after}[0]) == fields_of(ticket_row{}));
  EXPECT_EQ(after.fares.size(), 1U);
}

TEST(document_index, finds_all_tickets_of_a_frequent_traveller) {
  auto store = ticket_store{};
  store.add_slots(60);
  auto index = document_index{};
  auto expected = std::set<std::uint32_t>{};
  for (auto slot = 0U; slot < 60; ++slot) {
    store.set(slot, sample_ticket(0, slot % 2));
    index.insert(slot, store);
  }
  for (auto slot = 0U; slot < 60; slot += 2) {
    if (slot % 3 == 0) {
      index.erase(slot, store);
    } else {
      expected.insert(slot);
    }
  }
  auto found = std::set<std::uint32_t>{};
  index.visit(document_hash{0}, store, [&](auto slot) { return found.insert(slot).second; });
  EXPECT_EQ(found, expected);
}

}  // namespace
}  // namespace chepiao
