#include "retail/waiting_room/fact_text.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "platform/base/bytes.h"

namespace chepiao {
namespace {

std::vector<hall_fact> every_fact() {
  auto announced = sale_announced{.sale = sale_id{7}, .at = instant{seconds{100}}};
  announced.commitment.fill(std::byte{0xAB});
  announced.salt.fill(std::byte{0x01});
  announced.plan.name = "春运 first day";
  announced.plan.first_day = service_day{20'800};
  announced.plan.last_day = service_day{20'801};
  announced.plan.services = {service_id{0}, service_id{12}};
  announced.plan.opens_at = instant{milliseconds{200'001}};
  auto seed = digest256{};
  seed.fill(std::byte{0xCD});
  return {announced,
          person_entered{.at = instant{seconds{101}}, .number = 1, .who = entrant{0xFE}},
          pace_changed{.at = instant{seconds{102}}, .per_minute = 60},
          order_drawn{.at = instant{seconds{201}}, .seed = seed},
          people_let_in{.at = instant{seconds{201}}, .through = 1},
          sale_ended{.at = instant{seconds{203}}}};
}

std::string page_of(std::vector<hall_fact> const& facts, digest256 const& before) {
  auto text = std::string{};
  for (auto const& each : facts) {
    append_line(text, each);
  }
  seal_page(text, before);
  return text;
}

TEST(hall_record, says_what_happened_in_lines_that_people_read) {
  auto const page = page_of(every_fact(), {});
  EXPECT_NE(page.find("sale 100000 7 commit abab"), std::string::npos) << page;
  EXPECT_NE(page.find("\nname 春运 first day\nsells 20800 20801 0,12\n"), std::string::npos)
      << page;
  EXPECT_NE(page.find("\nenter 101000 1 00000000000000fe\n"), std::string::npos) << page;
  EXPECT_NE(page.find("\nadmit 201000 1\nend 203000\nseal "), std::string::npos) << page;
}

TEST(hall_record, is_read_as_it_was_written) {
  auto seal = digest256{};
  EXPECT_EQ(read_page(page_of(every_fact(), {}), seal), every_fact());
  EXPECT_NE(seal, digest256{});
}

TEST(hall_record, shows_any_byte_that_was_changed) {
  auto const page = page_of(every_fact(), {});
  for (auto i = std::size_t{0}; i < page.size(); ++i) {
    auto changed = page;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    auto seal = digest256{};
    EXPECT_THROW(read_page(changed, seal), corrupt_bytes) << i;
    seal = {};
    EXPECT_THROW(read_page(page.substr(0, i), seal), corrupt_bytes) << i;
  }
}

TEST(hall_record, has_pages_that_fit_in_one_place_only) {
  auto seal = digest256{};
  seal.fill(std::byte{1});
  EXPECT_THROW(read_page(page_of(every_fact(), {}), seal), corrupt_bytes);
}

}  // namespace
}  // namespace chepiao
