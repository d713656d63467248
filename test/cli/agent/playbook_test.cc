#include "cli/agent/playbook.h"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>

namespace chepiao::agent {
namespace {

std::string complaint_about(std::string const& text) {
  try {
    read_playbook(text, "mine.toml");
  } catch (std::runtime_error const& e) {
    return e.what();
  }
  return "";
}

TEST(playbook, of_the_program_knows_all_operations) {
  auto const all = read_playbook(own_playbook(), "own");
  EXPECT_EQ(10, all.plays.size());
  for (auto const* type : {"book_pnr", "cancel_passenger", "cancel_pnr", "issue_ticket",
                           "authorize_pnr", "change_ticket", "refund_pnr"}) {
    EXPECT_TRUE(all.plays.at(type).change) << type;
  }
  for (auto const* type : {"query_av", "extract_pnr", "extract_ticket_no"}) {
    EXPECT_FALSE(all.plays.at(type).change) << type;
  }
}

TEST(playbook, of_an_earlier_release_declares_no_features) {
  EXPECT_TRUE(
      read_playbook("[extract_pnr]\nsteps = [{ type = \"RT{pnr}\" }]\n", "old").features.empty());
  EXPECT_EQ(3, read_playbook(own_playbook(), "own").features.size());
}

TEST(playbook, change_without_a_look_is_refused) {
  EXPECT_EQ("mine.toml:1: a task that changes something needs a 'look' step to verify it",
            complaint_about("[cancel_pnr]\nchange = \"XEPNR@{pnr}\"\n"));
}

TEST(playbook, slips_of_the_pen_are_told_with_their_line) {
  EXPECT_EQ("mine.toml:2: 'step' is not known; did you mean \"steps\"?",
            complaint_about("[query_av]\nstep = [{ type = \"AV\" }]\n"));
  EXPECT_EQ("mine.toml:2: empty condition: give code, shows, or field with is, above or passengers",
            complaint_about("[query_av]\nsteps = [{ type = \"AV\", stop = [{ why = \"x\" }] }]\n"));
  EXPECT_TRUE(complaint_about("[query_av\n").starts_with("mine.toml:1: "));
}

}  // namespace
}  // namespace chepiao::agent
