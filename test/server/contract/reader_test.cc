#include "server/contract/reader.h"

#include <string>
#include <string_view>

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "contract/promo_codes.h"
#include "server/contract/writer.h"

namespace chepiao::api::contract {
namespace {

// What was read, written again; or the field that was refused.
template <typename Struct>
std::string round_trip(std::string_view json) {
  auto value = Struct{};
  auto const done = reader::read(boost::json::parse(json), value);
  return done ? to_json(value) : done.error().field;
}

TEST(contract_reader, keeps_values_and_leaves_out_absent_fields) {
  constexpr auto kBody =
      R"({"code":"春\"运{","percent_off":100,"valid_from":"2027-01-02T03:04:05.006Z",)"
      R"("last_travel_date":"2027-02-28"})";
  EXPECT_EQ(round_trip<NewPromoCode>(kBody), kBody);
  EXPECT_EQ(round_trip<PromoTerms>("{}"), "{}");
}

TEST(contract_writer, keeps_the_range_of_signed_and_unsigned_integers) {
  EXPECT_EQ(to_json(integer{-1}), "-1");
  EXPECT_EQ(to_json(integer{~0ULL}), "18446744073709551615");
}

TEST(contract_reader, names_an_unknown_field_and_then_the_first_bad_one) {
  EXPECT_EQ(round_trip<NewPromoCode>(R"({"percent_off":0,"cod":"A"})"), "cod");
  EXPECT_EQ(round_trip<NewPromoCode>(R"({"percent_off":0})"), "code");
  EXPECT_EQ(round_trip<NewPromoCode>(R"({"code":""})"), "code");
  EXPECT_EQ(round_trip<PromoTerms>(R"({"last_travel_date":"2027-02-29"})"), "last_travel_date");
  for (std::string const bad : {"0", "101", "1.5", "null", "\"5\"", "18446744073709551615"}) {
    EXPECT_EQ(round_trip<PromoTerms>(R"({"percent_off":)" + bad + "}"), "percent_off") << bad;
  }
}

TEST(contract_reader, counts_a_byte_limit_in_bytes) {
  auto const longest = R"({"code":"票)" + std::string(253, 'A');
  EXPECT_EQ(round_trip<NewPromoCode>(longest + "\"}"), longest + "\"}");
  EXPECT_EQ(round_trip<NewPromoCode>(longest + "A\"}"), "code");
}

TEST(contract_reader, gives_the_path_into_lists_and_takes_only_whole_choices) {
  EXPECT_EQ(round_trip<PromoCodePage>(R"({"promo_codes":{}})"), "promo_codes");
  EXPECT_EQ(round_trip<PromoCodePage>(R"({"promo_codes":[1]})"), "promo_codes[0]");
  for (std::string const bad : {"act", "active\\nscheduled"}) {
    EXPECT_EQ(
        round_trip<PromoCodePage>(R"({"promo_codes":[{"code":"A","status":")" + bad + "\"}]}"),
        "promo_codes[0].status");
  }
}

TEST(contract_reader, reads_a_query_with_defaults_and_ignores_unknown_parameters) {
  auto query = ListPromoCodesQuery{};
  auto const read = [&](std::string_view json) {
    return reader::read(boost::json::parse(json), query, reader::source::query).has_value();
  };
  ASSERT_TRUE(read(R"({"q":"","offset":"7","utm":"x"})"));
  EXPECT_EQ(query.limit, 50);
  EXPECT_EQ(query.offset, 7);
  for (std::string const bad : {"", "-0", "1x", "1000001"}) {
    EXPECT_FALSE(read(R"({"offset":")" + bad + "\"}")) << bad;
  }
}

}  // namespace
}  // namespace chepiao::api::contract
