#include "cli/watch/passenger_choice.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::upstream::passenger_choice_tests {
namespace {

listed_person listed(std::string name, std::string document, std::string ticket) {
  auto out = listed_person{};
  out.name = std::move(name);
  out.document = std::move(document);
  out.ticket = std::move(ticket);
  return out;
}

// "last digit:ticket" of each chosen passenger, or the code of the problem.
std::string chosen(std::vector<wanted_person> const& wanted) {
  auto const account =
      std::vector{listed("王芳", "E1*****01", "1"), listed("王芳", "E1*****02", "2"),
                  listed("李强", "1101***********013", "1"),
                  listed("李强", "1101***********014", "1"), listed("赵敏", "E1*****05", "3")};
  auto const found = choose_passengers(wanted, account);
  if (!found) {
    return found.error().said.substr(0, found.error().said.find(' '));
  }
  auto out = std::string{};
  for (auto const& each : *found) {
    out += (out.empty() ? "" : " ") + std::string{each.document.back()} + ':' + each.ticket;
  }
  return out;
}

TEST(passenger_choice, tells_namesakes_apart_by_ticket_type) {
  EXPECT_EQ(chosen({{"王芳", "2"}, {"王芳", "1"}}), "2:2 1:1");
  EXPECT_EQ(chosen({{"王芳", ""}, {"王芳", "1"}}), "2:2 1:1");
}

TEST(passenger_choice, tells_namesakes_apart_by_document) {
  EXPECT_EQ(chosen({{"李强", "", "14"}}), "4:1");
  EXPECT_EQ(chosen({{"李强", "", "110101199001010013"}}), "3:1");
  EXPECT_EQ(chosen({{"李强", "", "15"}}), "[unknown_passenger]");
}

TEST(passenger_choice, takes_all_namesakes_when_the_name_is_given_as_often) {
  EXPECT_EQ(chosen({{"李强", ""}, {"赵敏", ""}, {"李强", ""}}), "3:1 5:3 4:1");
}

TEST(passenger_choice, never_guesses) {
  EXPECT_EQ(chosen({{"王芳", ""}}), "[ambiguous_passenger]");
  EXPECT_EQ(chosen({{"李强", "1"}}), "[ambiguous_passenger]");
  EXPECT_EQ(chosen({{"李强", "1"}, {"李强", "2"}}), "[ambiguous_passenger]");
}

TEST(passenger_choice, repeats_a_passenger_only_for_a_child_ticket) {
  EXPECT_EQ(chosen({{"赵敏", "1"}, {"赵敏", "2"}}), "5:1 5:2");
  EXPECT_EQ(chosen({{"赵敏", ""}, {"赵敏", ""}}), "[duplicate_passenger]");
}

}  // namespace
}  // namespace chepiao::upstream::passenger_choice_tests
