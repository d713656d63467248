#include <gtest/gtest.h>

#include "platform/base/bytes.h"
#include "retail/watch/watch_job.h"
#include "retail/watch/wish_bytes.h"

namespace chepiao {
namespace {

TEST(watch_job, its_id_has_one_spelling) {
  EXPECT_EQ(to_text(watch_id{0xAB}), "00000000000000ab");
  EXPECT_EQ(parse_watch_id("00000000000000ab"), watch_id{0xAB});
  for (auto const* wrong : {"", "ab", "00000000000000AB", "00000000000000ag", "+0000000000000ab",
                            "00000000000000ab0"}) {
    EXPECT_EQ(parse_watch_id(wrong), std::nullopt) << wrong;
  }
}

TEST(watch_job, a_wish_comes_back_as_it_was) {
  auto const wish =
      watch_wish{.days = {{20'000}, {20'001}},
                 .ways = {{"北京", "上海"}, {"VNP", "AOH"}},
                 .classes = {"second", "first"},
                 .standing = true,
                 .services = {"G1"},
                 .not_services = {"G2", "G3"},
                 .leaves_from_minute = 60,
                 .leaves_until_minute = 720,
                 .minutes_max = 300,
                 .price_max = minor_units{55'300},
                 .passengers = {{passenger_id{7}, document_hash{8}, passenger_type::student}},
                 .fewest = 1,
                 .only_tell = true,
                 .relay = true,
                 .longer = true,
                 .changes = true,
                 .waitlist = true,
                 .dry = true,
                 .trips = {{.first = {{service_id{1}, {20'000}}, "VNP", "NJH"},
                            .then = {{service_id{2}, {20'000}}, "NJH", "AOH"}}},
                 .group = "春节",
                 .seats = "window",
                 .begins = instant{milliseconds{1'795'300'000'000}},
                 .asks_as = watch_id{9}};
  auto const back = wish_of_bytes(bytes_of(wish));
  EXPECT_EQ(bytes_of(back), bytes_of(wish));
  EXPECT_EQ(back.ways, wish.ways);
  EXPECT_EQ(back.days, wish.days);
  EXPECT_EQ(back.passengers.at(0).type, passenger_type::student);
  EXPECT_TRUE(back.relay && back.longer && back.changes && back.waitlist);
  EXPECT_EQ(back.trips, wish.trips);
  EXPECT_EQ(back.group, wish.group);
  EXPECT_EQ(back.asks_as, wish.asks_as);
  EXPECT_EQ(back.seats, wish.seats);
  EXPECT_EQ(back.begins, wish.begins);
  EXPECT_TRUE(back.dry);
  EXPECT_THROW(wish_of_bytes(std::vector<std::byte>(3, std::byte{0xFF})), corrupt_bytes);
}

}  // namespace
}  // namespace chepiao
