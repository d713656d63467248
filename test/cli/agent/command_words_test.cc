#include "cli/agent/command_words.h"

#include <gtest/gtest.h>

#include "cli/agent/condition.h"

namespace chepiao::agent {
namespace {

handed_task some_task() {
  return {.id = "T17",
          .type = "book_pnr",
          .lease = "L1",
          .params = {{"date", "2026-11-25"},
                     {"from", "BJP"},
                     {"train", "G1/O"},
                     {"passengers", {{{"name", "张三"}}, {{"name", "Zhang/San"}}}}}};
}

TEST(command_words, stand_for_what_the_task_says) {
  auto const task = some_task();
  auto const words = command_words{task, "BJP001"};
  EXPECT_EQ("SI:BJP001", words.fill("SI:{own_office}").value());
  EXPECT_EQ("AV:BJP/25NOV 2 T-17", words.fill("AV:{from}/{day} {count} {tag}").value());
  EXPECT_EQ("CT:AGENCY", words.fill("CT:{contact|AGENCY}").value());
}

TEST(command_words, name_what_is_missing_or_unfit) {
  auto const task = some_task();
  auto const words = command_words{task, "BJP001"};
  EXPECT_EQ("to", words.fill("AV:{from}{to}").error());
  EXPECT_EQ("train", words.fill("SS:{train}").error());
}

TEST(command_words, turn_to_each_passenger) {
  auto const task = some_task();
  auto words = command_words{task, "BJP001"};
  words.turn_to(task.params.at("passengers").at(1), 2);
  EXPECT_EQ("NM1Zhang/San P2", words.fill("NM1{name} P{n}").value());
}

TEST(command_words, name_with_a_digit_would_be_two) {
  auto task = some_task();
  task.params["name"] = "张三1李四";
  EXPECT_EQ("name", command_words(task, "BJP001").fill("NM1{name}").error());
}

TEST(places, are_those_of_the_screen) {
  auto const task = some_task();
  auto const words = command_words{task, "BJP001"};
  auto on = screen{.text = "", .data = {{"names", {"ZHANG/SAN", "李四", "张三"}}}};
  EXPECT_EQ("3/1", places_on(on, words));
  on.data["names"] = {"张三", "张三", "ZHANG/SAN"};
  EXPECT_EQ("", places_on(on, words)) << "nobody knows which one";
}

TEST(conditions, compare_amounts) {
  auto task = some_task();
  task.params["maxFare"] = "553.0000";  // as the server says it
  auto const words = command_words{task, "BJP001"};
  auto const is_above = [&](boost::json::value const& total) {
    return holds({.field = "/total", .above = "maxFare"}, {.text = "", .data = {{"total", total}}},
                 words);
  };
  EXPECT_FALSE(is_above("553"));
  EXPECT_FALSE(is_above("552.9"));
  EXPECT_TRUE(is_above("553.01"));
  EXPECT_TRUE(is_above("1E2")) << "what cannot be read is too much";
}

}  // namespace
}  // namespace chepiao::agent
