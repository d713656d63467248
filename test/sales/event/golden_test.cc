#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sales/event/record.h"
#include "test/sales/event/every_kind.h"
#include "test/sales/event/product_events.h"

namespace chepiao {
namespace {

// Written once, by the release that introduced the format; never written again.
std::vector<std::byte> golden(std::string const& name) {
  auto const path = std::filesystem::path{CHEPIAO_SOURCE_DIR} / "test" / "golden" / name;
  auto file = std::ifstream{path, std::ios::binary};
  auto const text = std::string{std::istreambuf_iterator<char>{file}, {}};
  auto out = std::vector<std::byte>(text.size());
  std::transform(text.begin(), text.end(), out.begin(), [](char c) { return std::byte(c); });
  return out;
}

TEST(golden_journal, version_1_decodes_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1")), test::every_kind_of_event());
}

TEST(golden_journal, version_1_is_what_this_release_writes) {
  EXPECT_EQ(encode(test::every_kind_of_event()), golden("journal-v1"));
}

TEST(golden_journal, kinds_added_to_version_1_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-leaving")), test::later_kinds_of_event());
  EXPECT_EQ(encode(test::later_kinds_of_event()), golden("journal-v1-leaving"));
}

TEST(golden_journal, selling_rules_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-selling")), test::selling_rules_events());
  EXPECT_EQ(encode(test::selling_rules_events()), golden("journal-v1-selling"));
}

TEST(golden_journal, money_and_waiting_rooms_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-money")), test::money_and_halls());
  EXPECT_EQ(encode(test::money_and_halls()), golden("journal-v1-money"));
}

TEST(golden_journal, reversals_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-reversals")), test::reversal_events());
  EXPECT_EQ(encode(test::reversal_events()), golden("journal-v1-reversals"));
}

TEST(golden_journal, catalog_versions_and_operations_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-catalog")), test::catalog_events());
  EXPECT_EQ(encode(test::catalog_events()), golden("journal-v1-catalog"));
}

TEST(golden_journal, promo_codes_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-promo")), test::promo_events());
  EXPECT_EQ(encode(test::promo_events()), golden("journal-v1-promo"));
}

TEST(golden_journal, changes_across_orders_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-booking")), test::booking_events());
  EXPECT_EQ(encode(test::booking_events()), golden("journal-v1-booking"));
}

TEST(golden_journal, archived_payments_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-archive")), test::archive_events());
  EXPECT_EQ(encode(test::archive_events()), golden("journal-v1-archive"));
}

TEST(golden_journal, products_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-products")), test::product_events());
  EXPECT_EQ(encode(test::product_events()), golden("journal-v1-products"));
}

TEST(golden_journal, undone_check_ins_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-boarding")), test::boarding_events());
  EXPECT_EQ(encode(test::boarding_events()), golden("journal-v1-boarding"));
}

TEST(golden_journal, tenders_voids_and_goodwill_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-counter")), test::counter_events());
  EXPECT_EQ(encode(test::counter_events()), golden("journal-v1-counter"));
}

TEST(golden_journal, returned_discounts_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-discounts")), test::discount_events());
  EXPECT_EQ(encode(test::discount_events()), golden("journal-v1-discounts"));
}

TEST(golden_journal, price_lists_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-price-lists")), test::price_list_events());
  EXPECT_EQ(encode(test::price_list_events()), golden("journal-v1-price-lists"));
}

TEST(golden_journal, refund_routes_and_recalls_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-refunds")), test::refund_events());
  EXPECT_EQ(encode(test::refund_events()), golden("journal-v1-refunds"));
}

TEST(golden_journal, disruptions_on_the_way_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-travel")), test::travel_events());
  EXPECT_EQ(encode(test::travel_events()), golden("journal-v1-travel"));
}

TEST(golden_journal, tender_corrections_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-tenders")), test::tender_correction_events());
  EXPECT_EQ(encode(test::tender_correction_events()), golden("journal-v1-tenders"));
}

TEST(golden_journal, compensation_decodes_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-compensation")), test::compensation_events());
  EXPECT_EQ(encode(test::compensation_events()), golden("journal-v1-compensation"));
}

TEST(golden_journal, tax_and_opening_balances_decode_for_ever) {
  EXPECT_EQ(decode(golden("journal-v1-accounting")), test::accounting_events());
  EXPECT_EQ(encode(test::accounting_events()), golden("journal-v1-accounting"));
}

}  // namespace
}  // namespace chepiao
