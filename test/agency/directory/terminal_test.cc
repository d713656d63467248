#include "agency/directory/terminal_desk.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agency/directory/limits.h"
#include "agency/signing/claim.h"
#include "platform/text/text.h"
#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using std::chrono::hours;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace test;

terminal_details first_desk() {
  return {.pid = "10001", .name = "一号柜台", .kind = "host", .terms = {.office = kBeijing}};
}

class a_terminal : public ::testing::Test {
 protected:
  // Is a call believed that was signed with this secret?
  bool is_believed(std::string const& secret) {
    auto const headers = signing::signed_headers(
        {.target = "/api/get_task", .body = "{}", .key = "1", .nonce = "nonce-0001"}, secret,
        all_.time.now());
    auto lower = signing::header_list{};
    for (auto [name, value] : headers) {
      std::ranges::transform(name, name.begin(), to_lower);
      lower.emplace_back(name, value);
    }
    auto const claim = signing::read_claim({.method = "POST",
                                            .target = "/api/get_task",
                                            .headers = lower,
                                            .body = "{}",
                                            .peer = "192.0.2.1"});
    auto const owner = all_->terminals.credential_of(id_);
    return !signing::find_fault(claim.value(), &*owner, seconds{300}, all_.time.now());
  }

  agencies all_;
  agency::terminal_id id_ = all_->terminals.add(first_desk(), anna()).value().id;
};

TEST_F(a_terminal, is_named_by_its_office_and_pid) {
  EXPECT_EQ(why_not(all_->terminals.add(first_desk(), anna())), "invalid_field pid");
  auto other = first_desk();
  other.terms.office = kShanghai;
  auto const moved = all_->terminals.add(other, anna()).value().id;
  EXPECT_EQ(why_not(all_->terminals.update(moved, first_desk(), anna())), "invalid_field pid");
  EXPECT_EQ(why_not(all_->terminals.update(moved, other, anna())), "") << "its own";

  other.pid = "20002";
  all_->terminals.update(moved, other, anna()).value();
  auto const now = all_->now();
  EXPECT_EQ(now->terminals->find(kShanghai, "10001"), nullptr);
  EXPECT_EQ(now->terminals->find(kShanghai, "20002")->id, moved);
  EXPECT_EQ(now->terminals->of(kBeijing).size(), 1);
}

TEST_F(a_terminal, becomes_the_first_machine_that_shows_its_code) {
  EXPECT_FALSE(is_believed("")) << "it has no secret yet";
  auto const old_code = all_->terminals.invite(id_, anna()).value().text;
  auto const code = all_->terminals.invite(id_, anna()).value().text;
  EXPECT_EQ(why_not(all_->terminals.enrol(old_code)), "code_invalid");
  EXPECT_EQ(why_not(all_->terminals.enrol("guess")), "code_invalid");
  all_.open_again();
  auto const machine = all_->terminals.enrol(code).value();
  EXPECT_EQ(machine.id, id_);
  EXPECT_TRUE(is_believed(machine.secret));
  EXPECT_EQ(why_not(all_->terminals.enrol(code)), "code_invalid") << "once";
  EXPECT_TRUE(is_believed(machine.secret));

  auto const late = all_->terminals.invite(id_, anna()).value().text;
  all_.time.advance(hours{24});
  EXPECT_EQ(why_not(all_->terminals.enrol(late)), "code_invalid") << "within a day";
}

TEST_F(a_terminal, is_one_machine) {
  auto const first =
      all_->terminals.enrol(all_->terminals.invite(id_, anna()).value().text).value();
  auto const second =
      all_->terminals.enrol(all_->terminals.invite(id_, anna()).value().text).value();
  EXPECT_TRUE(is_believed(second.secret));
  EXPECT_FALSE(is_believed(first.secret));
}

TEST_F(a_terminal, signs_with_its_old_secret_for_a_while) {
  auto const first =
      all_->terminals.renew_secret(id_, old_secret::lasts_a_while, anna()).value().text;
  auto const second =
      all_->terminals.renew_secret(id_, old_secret::lasts_a_while, anna()).value().text;
  EXPECT_TRUE(is_believed(first));
  EXPECT_TRUE(is_believed(second));
  all_.open_again();
  EXPECT_TRUE(is_believed(first)) << "after a restart";
  all_.time.advance(hours{24});
  EXPECT_FALSE(is_believed(first));
  EXPECT_TRUE(is_believed(second));
  auto const third = all_->terminals.renew_secret(id_, old_secret::ends_now, anna()).value().text;
  EXPECT_FALSE(is_believed(second));
  EXPECT_TRUE(is_believed(third));
}

TEST_F(a_terminal, is_not_believed_while_disabled_or_from_elsewhere) {
  auto const secret = all_->terminals.renew_secret(id_, old_secret::ends_now, anna()).value().text;
  auto changed = first_desk();
  changed.terms.mode = agency::terminal_mode::disabled;
  all_->terminals.update(id_, changed, anna()).value();
  EXPECT_FALSE(is_believed(secret));
  changed = first_desk();
  changed.addresses =
      signing::address_list::parse(std::vector<std::string>{"198.51.100.0/24"}).value();
  all_->terminals.update(id_, changed, anna()).value();
  EXPECT_FALSE(is_believed(secret));
  changed.addresses =
      signing::address_list::parse(std::vector<std::string>{"198.51.100.0/24", "192.0.2.1"})
          .value();
  all_->terminals.update(id_, changed, anna()).value();
  all_.open_again();
  EXPECT_TRUE(is_believed(secret));
}

TEST_F(a_terminal, is_seen_and_changed_by_who_administers_its_office) {
  EXPECT_EQ(why_not(all_->terminals.invite(id_, bo())), "not_found");
  EXPECT_EQ(why_not(all_->terminals.renew_secret(id_, old_secret::ends_now, bo())), "not_found");
  EXPECT_EQ(why_not(all_->terminals.update(id_, first_desk(), bo())), "not_found");
  EXPECT_EQ(why_not(all_->terminals.add(first_desk(), bo())), "not_found office");
  auto taken = first_desk();
  taken.terms.office = kBolt;
  EXPECT_EQ(why_not(all_->terminals.update(id_, taken, anna())), "not_found office");
  EXPECT_EQ(all_->now()->terminals_within(anna().over).size(), 1);
  EXPECT_THAT(all_->now()->terminals_within(bo().over), IsEmpty());
}

TEST_F(a_terminal, is_in_a_group_that_has_one_number_for_all) {
  auto details = first_desk();
  details.group = "华北";
  details.terms.group = agency::terminal_group{55};  // nobody asked for that
  all_->terminals.update(id_, details, anna()).value();
  details.pid = "10002";
  auto const second = all_->terminals.add(details, anna()).value().id;
  details.pid = "10003";
  details.group = "华东";
  auto const third = all_->terminals.add(details, anna()).value().id;
  all_.open_again();
  auto const now = all_->now();
  auto const group_of = [&](agency::terminal_id id) {
    return now->terminals->find(id)->details.terms.group;
  };
  EXPECT_EQ(group_of(id_), agency::terminal_group{1});
  EXPECT_EQ(group_of(second), agency::terminal_group{1});
  EXPECT_EQ(group_of(third), agency::terminal_group{2});
}

TEST_F(a_terminal, has_terms_that_the_dispatcher_can_keep) {
  auto const refused = [&](auto change) {
    auto asked = first_desk();
    change(asked);
    return why_not(all_->terminals.update(id_, asked, anna()));
  };
  EXPECT_EQ(refused([](terminal_details& t) { t.terms.slots = 0; }), "invalid_field slots");
  EXPECT_EQ(refused([](terminal_details& t) { t.terms.slots = 17; }), "invalid_field slots");
  EXPECT_EQ(refused([](terminal_details& t) { t.terms.queue_max = 0; }), "invalid_field queue");
  EXPECT_EQ(refused([](terminal_details& t) { t.terms.weight = 101; }), "invalid_field weight");
  EXPECT_EQ(refused([](terminal_details& t) { t.terms.types.reset(); }), "invalid_field types");
  EXPECT_EQ(refused([](terminal_details& t) { t.pid = "no blanks"; }), "invalid_field pid");
  EXPECT_EQ(refused([](terminal_details& t) { t.remark.assign(501, 'x'); }),
            "invalid_field remark");
}

TEST_F(a_terminal, tells_of_a_new_secret_but_not_which) {
  auto const made = all_->terminals.renew_secret(id_, old_secret::ends_now, anna()).value();
  EXPECT_EQ(made.what.text(), "terminal 1: secret ***");
  EXPECT_THAT(made.text, HasSubstr("ts_"));
}

TEST_F(a_terminal, has_its_commands_counted_over_all_starts) {
  auto const tell = [&](std::uint64_t since_start) {
    auto facts = all_->watch.last_of(id_).value_or(terminal_watch::sighting{}).facts;
    facts.count_commands(since_start);
    all_->watch.report(id_, facts, all_.time.now()).value();
    return facts.commands;
  };
  EXPECT_EQ(tell(0), 0U);
  EXPECT_EQ(tell(12), 12U);
  EXPECT_EQ(tell(12), 12U) << "the answer was lost, and it tells again";
  EXPECT_EQ(tell(20), 20U);
  EXPECT_EQ(tell(3), 23U) << "it has started again";
  all_.open_again();
  EXPECT_EQ(tell(5), 25U);
}

TEST_F(a_terminal, reports_how_it_is) {
  auto const now = all_.time.now();
  all_->watch.report(id_, {.version = "1.2", .system = "Debian 12", .cpu = 40}, now).value();
  all_->watch.heard_from(id_, now + seconds{3});
  EXPECT_EQ(why_not(all_->watch.report(id_, {.cpu = 101}, now)), "invalid_field cpu");
  EXPECT_EQ(why_not(all_->watch.report(id_, {.version = std::string(33, '1')}, now)),
            "invalid_field version");
  all_.open_again();
  auto const seen = all_->watch.last_of(id_).value();
  EXPECT_EQ(seen.seen_at, now + seconds{3});
  EXPECT_EQ(seen.facts, (terminal_facts{.version = "1.2", .system = "Debian 12", .cpu = 40}));
  EXPECT_FALSE(all_->watch.last_of(agency::terminal_id{9}));
}

TEST_F(a_terminal, shows_its_last_screens) {
  for (auto i = 0; i < 6; ++i) {
    all_->watch.show(id_, {.body = ">RT\nscreen " + std::to_string(i)}).value();
  }
  auto texts = std::vector<std::string>{};
  for (auto const& each : all_->watch.screens_of(id_)) {
    texts.push_back(each.body.substr(4));
  }
  EXPECT_THAT(texts, ElementsAre("screen 5", "screen 4", "screen 3", "screen 2"));
  EXPECT_EQ(why_not(all_->watch.show(id_, {.body = std::string(kScreenBytesMax + 1, 'x')})),
            "invalid_field screen");
  EXPECT_EQ(why_not(all_->watch.show(id_, {.body = "\x1B[2J"})), "invalid_field screen");
}

}  // namespace
}  // namespace chepiao::offices
