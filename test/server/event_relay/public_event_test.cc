#include "server/event_schema/public_event.h"

#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "test/sales/event/every_kind.h"
#include "test/sales/event/product_events.h"

namespace chepiao::event_stream {
namespace {

std::string events_of_every_kind() {
  auto const disk = std::make_shared<journal::memory_disk>();
  auto log = journal::memory_log{disk};
  auto const at = instant{milliseconds{1'795'300'000'000}};
  log.begin_epoch(at, "test");
  for (auto const& records :
       {test::every_kind_of_event(), test::later_kinds_of_event(), test::selling_rules_events(),
        test::money_and_halls(), test::reversal_events(), test::catalog_events(),
        test::promo_events(), test::booking_events(), test::product_events(),
        test::discount_events(), test::boarding_events(), test::counter_events(),
        test::tender_correction_events(), test::refund_events(), test::compensation_events()}) {
    log.append(at, static_cast<std::uint32_t>(records.size()), encode(records));
  }
  auto schedule = timetable{};
  for (auto const* const code : {"second", "first", "business"}) {
    schedule.place_classes.push_back({.code = code, .name_zh = {}, .name_en = {}});
  }
  auto out = std::string{};
  for (auto const& row : disk->rows) {
    for (auto const& each : public_events_of(row, schedule)) {
      out += each.json + '\n';
    }
  }
  return out;
}

// Consumers drop repeats by id, so a later release may only add fields to these lines.
TEST(public_events, every_kind_keeps_its_id_and_content) {
  auto file = std::ifstream{CHEPIAO_SOURCE_DIR "/test/golden/events-v1.jsonl"};
  auto const events = events_of_every_kind();
  EXPECT_TRUE(events == std::string(std::istreambuf_iterator<char>{file}, {})) << events;
}

TEST(public_events, name_a_voucher_only_by_a_one_way_reference) {
  auto const events = events_of_every_kind();
  EXPECT_TRUE(events.contains(R"("voucher":")"));
  for (auto const* const id : {"abcdef02", "02efcdab", "2882400002"}) {
    EXPECT_FALSE(events.contains(id)) << id;
  }
}

}  // namespace
}  // namespace chepiao::event_stream
