#include "platform/i18n/translator.h"

#include <stdexcept>

#include <gtest/gtest.h>

#include "platform/i18n/operator_wording.h"

namespace chepiao::translator_tests {
namespace {

constexpr auto kGerman = translator{language::de};

TEST(translation, follows_the_mode_and_falls_back_to_the_neutral_text) {
  auto const by_rail = translator{language::de, transport_mode::rail};
  auto const by_bus = translator{language::de, transport_mode::bus};
  EXPECT_EQ(by_rail("ticket.change.cancelled"), "Dieser Zug fällt aus");
  EXPECT_EQ(by_bus("ticket.change.cancelled"), "Diese Fahrt fällt aus");
  EXPECT_EQ(by_bus("email.subject.cancelled"), "Ihr Bus fällt aus");
  EXPECT_THROW(kGerman("email.nothing"), std::out_of_range);
}

TEST(translation, follows_the_plural_rules_of_the_language) {
  auto const rides = [](language in, char const* number) {
    return translator{in}("email.options.rides_back", {{"count", number}});
  };
  EXPECT_EQ(rides(language::en, "1"), "the ride back on your pass");
  EXPECT_EQ(rides(language::en, "0"), "the rides back on your pass");
  EXPECT_EQ(rides(language::fr, "0"), "le trajet sur votre pass");
  EXPECT_EQ(rides(language::fr, "1000000"), "les trajets sur votre pass");
  EXPECT_EQ(rides(language::zh, "1"), "乘车次数退回通票");
}

TEST(translation, does_not_fill_placeholders_within_values) {
  EXPECT_EQ(kGerman("email.options.journey", {{"from", "{to}"}, {"to", "Ulm"}}), "{to} nach Ulm");
  EXPECT_EQ(kGerman.if_complete("email.options.journey", {{"to", "Ulm"}}), std::nullopt);
  EXPECT_EQ(fill_placeholders("} {a} {b} {", {{"a", "1"}}), "} 1 {b} {");
}

TEST(translation, of_names_leaves_those_of_the_operator) {
  EXPECT_EQ(kGerman.name("二等座", "Second class"), "2. Klasse");
  EXPECT_EQ(kGerman.name("观景座", "Panorama"), "Panorama");
  EXPECT_EQ(translator{language::zh}.name("经济座", "Second class"), "经济座");
  EXPECT_EQ(kGerman.place("München", "Munich"), "München");
  EXPECT_EQ(kGerman.place("北京南", "Beijingnan"), "Beijingnan");
  EXPECT_EQ(translator{language::en}.place("München", "Munich"), "Munich");
}

TEST(translation, of_a_refusal_is_english_if_the_catalog_lacks_it) {
  EXPECT_EQ(kGerman.reason(refusal_code::not_found), "Nicht gefunden");
  EXPECT_EQ(kGerman.reason(refusal_code::bad_framing), "The HTTP request is malformed");
}

TEST(rewording, replaces_one_variant_in_one_language) {
  auto wording = operator_wording{};
  wording.texts(language::de)["ticket.change.cancelled"] = "Entfällt";
  use_wording(wording);
  EXPECT_EQ((translator{language::de, transport_mode::bus}("ticket.change.cancelled")), "Entfällt");
  EXPECT_EQ((translator{language::de, transport_mode::rail}("ticket.change.cancelled")),
            "Dieser Zug fällt aus");
  EXPECT_EQ(translator{language::en}("ticket.change.cancelled"), "This service is cancelled");
  use_wording({});
}

TEST(rewording, may_leave_out_only_the_count_of_a_singular) {
  EXPECT_FALSE(check_placeholders("seats_one", "{count} seat", "The last seat"));
  EXPECT_TRUE(check_placeholders("seats_other", "{count} seats", "Seats").value().is_missing);
}

}  // namespace
}  // namespace chepiao::translator_tests
