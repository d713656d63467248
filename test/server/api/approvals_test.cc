#include <atomic>
#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/counter/limit_ledger.h"
#include "test/server/api/booking_shop.h"

// Daily limits, approvals, the staff report and corrected counts. A ride costs 1,000.

namespace chepiao::test::approvals_tests {
namespace {

using std::chrono::hours;

class approvals : public booking_shop {
 protected:
  std::string hire(std::string const& name, std::string const& role) {
    return world.hire(name, {.username = {}, .role = role});
  }
  void limit(std::string const& role, int amount) {
    accepted(send("PUT", "admin/role-limits/" + role,
                  {{"goodwill", amount}, {"waiver", amount}, {"cash_transfer", amount}}, staff));
  }
  static std::string outcome(http_response const& response) {
    return response.status < 300 ? "ok" : text_at(response, "/code");
  }
  http_response keyed(std::string const& path,
                      object const& body,
                      std::string const& token,
                      std::string const& key) const {
    return world.connect().post("/api/v1/admin/" + path, serialize(body), as(token, key));
  }
  http_response admin_post(std::string const& path, object const& body, std::string const& token) {
    return send("POST", "admin/" + path, body, token);
  }
  static object voucher(int amount) { return {{"amount", amount}, {"reason", "Late bus"}}; }
  std::string issue(int amount, std::string const& token) {
    return outcome(admin_post("vouchers", voucher(amount), token));
  }
  std::string set_balance(std::string const& name, int was, int wanted, std::string const& token) {
    return outcome(world.connect().request(
        "PUT", "/api/v1/admin/balances/" + name,
        serialize(object{{"balance", wanted}, {"was", was}}),
        {{"Authorization", "Bearer " + token}, {"Content-Type", "application/json"}}));
  }
  value look(std::string const& path) { return accepted(send("GET", "admin/" + path, {}, staff)); }
  std::string latest() { return at(look("approvals"), "/approvals/0/approval_id"); }
  // The request's status, or the refusal.
  std::string decide(std::string const& verb, std::string const& id, std::string const& token) {
    auto const response = world.connect().request(
        "POST", "/api/v1/admin/approvals/" + id + "/" + verb, "", as(token, "unused"));
    return text_at(response, response.status < 300 ? "/status" : "/code");
  }
  std::string goodwill() { return at(look("reports/staff"), "/totals/goodwill_given/amount"); }
  void wait(hours time) {
    world.advance(time);
    staff = world.sign_in("staff");
    sue = world.sign_in("sue");
    fay = world.sign_in("fay");
  }
  limit_ledger& ledger() { return world.backend().back_office.counter.limits; }
  // What a crash leaves right after the decision was stored.
  void approve_without_carrying_out(std::string const& id) {
    auto const approver = world.backend().accounts.service.account_named("fay").value();
    ASSERT_TRUE(ledger().approve(std::stoll(id), {approver, {}, world.time.now(), {}}));
  }

  std::string sue = hire("sue", "support");
  std::string fay = hire("fay", "finance");
};

TEST_F(approvals, a_million_waits_for_a_second_person_and_is_issued_once) {
  auto const request = [&] { return keyed("vouchers", voucher(100'000'000), sue, "million"); };
  EXPECT_EQ(outcome(request()), "approval_required");
  EXPECT_EQ(outcome(request()), "approval_required");
  EXPECT_EQ(goodwill(), "0");
  auto const waiting = look("approvals?status=open");
  expect_schema(waiting, "Approvals");
  EXPECT_EQ(each_of(waiting, "/approvals", "/reason"), "Late bus");

  world.restart();
  auto const id = latest();
  EXPECT_EQ(decide("approve", id, sue), "not_allowed");
  EXPECT_EQ(decide("approve", id, fay), "above_own_limit");
  EXPECT_EQ(decide("approve", id, staff), "done");
  EXPECT_EQ(decide("approve", id, staff), "approval_decided");
  EXPECT_EQ(decide("decline", id, fay), "approval_decided");
  auto const path = "admin/approvals/" + id + "/voucher";
  auto const code = at(accepted(send("GET", path, {}, sue)), "/code");
  EXPECT_EQ(text_at(request(), "/code"), code);
  EXPECT_EQ(outcome(send("GET", path, {}, staff)), "unknown_approval");
  EXPECT_EQ(goodwill(), "100000000");
  auto const log = serialize(look("logbook?limit=100"));
  EXPECT_TRUE(log.contains("/approve"));
  EXPECT_FALSE(log.contains(code));

  wait(hours{24 * 7});
  EXPECT_EQ(outcome(request()), "approval_used");
}

TEST_F(approvals, counts_a_day_of_all_goodwill_and_no_repeat_or_refusal) {
  limit("support", 500);
  auto const sold = buy({ride("G1", 3)});
  auto const fees = "counter/" + order_path(sold) + "/fee-returns";
  EXPECT_EQ(outcome(admin_post(fees, {{"reason", "other"}, {"amount", 500}}, sue)),
            "fee_not_returnable");
  post(order_path(sold) + "/refunds", {});
  EXPECT_EQ(outcome(keyed("vouchers", voucher(490), sue, "once")), "ok");
  EXPECT_EQ(outcome(keyed("vouchers", voucher(490), sue, "once")), "ok");
  EXPECT_EQ(outcome(admin_post(fees, {{"reason", "other"}}, sue)), "approval_required");
  EXPECT_EQ(issue(10, sue), "ok");
  world.restart();
  EXPECT_EQ(issue(1, sue), "approval_required");
  EXPECT_EQ(issue(500, hire("sam", "support")), "ok");
  wait(hours{24});
  EXPECT_EQ(issue(500, sue), "ok");
}

TEST_F(approvals, counts_what_a_promo_code_can_cost) {
  limit("finance", 1'000);
  auto const create = [&](object const& terms) {
    return outcome(admin_post("promo-codes", terms, fay));
  };
  auto const edit = [&](int uses) {
    return outcome(
        send("PUT", "admin/promo-codes/TEN", {{"amount_off", 100}, {"max_uses", uses}}, fay));
  };
  EXPECT_EQ(create({{"code", "TEN"}, {"amount_off", 100}, {"max_uses", 9}}), "ok");
  EXPECT_EQ(edit(10), "ok");
  EXPECT_EQ(edit(11), "approval_required");
  EXPECT_EQ(edit(5), "ok");
  auto const turn = [&](std::string const& verb) {
    return outcome(world.connect().request("POST", "/api/v1/admin/promo-codes/TEN/" + verb, "",
                                           as(fay, "unused")));
  };
  EXPECT_EQ(turn("disable"), "ok");
  EXPECT_EQ(turn("enable"), "approval_required");
  EXPECT_EQ(decide("approve", latest(), staff), "done");
  EXPECT_EQ(at(look("promo-codes"), "/promo_codes/0/status"), "active");

  limit("finance", 1'000'000'000);
  EXPECT_EQ(create({{"code", "ANY"}, {"amount_off", 1}}), "approval_required");
  EXPECT_EQ(create({{"code", "FREE"}, {"percent_off", 100}, {"max_uses", 1}}), "approval_required");
  auto const waiting = look("approvals");
  expect_schema(waiting, "Approvals");
  EXPECT_EQ(at(waiting, "/approvals/0/target"), "FREE");
  EXPECT_EQ(at(waiting, "/approvals/0/unlimited"), "true");
  EXPECT_EQ(decide("approve", latest(), hire("finn", "finance")), "above_own_limit");
  EXPECT_EQ(decide("approve", latest(), staff), "done");
  EXPECT_EQ(at(look("promo-codes?q=FREE"), "/total"), "1");
}

TEST_F(approvals, counts_the_use_of_a_promo_code_that_a_hold_can_give_back) {
  accepted(admin_post("promo-codes", {{"code", "ONE"}, {"amount_off", 1}, {"max_uses", 1}}, fay));
  auto order = purchase({ride("G1")});
  order["promo_code"] = "ONE";
  post("orders", order);
  for (auto const& terms : {object{{"percent_off", 100}, {"max_uses", 1}},
                            object{{"amount_off", 10'000'000}, {"max_uses", 1}}}) {
    EXPECT_EQ(outcome(send("PUT", "admin/promo-codes/ONE", terms, fay)), "approval_required");
  }
}

TEST_F(approvals, concurrent_requests_share_one_limit) {
  limit("support", 500);
  auto issued = std::atomic{0};
  {
    auto senders = std::vector<std::jthread>{};
    for (auto i = 0; i < 12; ++i) {
      senders.emplace_back([&, i] {
        issued += keyed("vouchers", voucher(100), sue, std::to_string(i)).status == 201 ? 1 : 0;
      });
    }
  }
  EXPECT_EQ(issued, 5);
  EXPECT_EQ(goodwill(), "500");
}

TEST_F(approvals, a_role_that_cannot_issue_vouchers_raises_no_limit) {
  limit("support", 0);
  accepted(send("PUT", "admin/grants", {{"username", "sue"}, {"role", "clerk"}}, staff));
  EXPECT_EQ(issue(1, sue), "approval_required");
  accepted(send("PUT", "admin/grants", {{"username", "sue"}, {"role", "finance"}}, staff));
  EXPECT_EQ(issue(1, sue), "ok");
  EXPECT_EQ(decide("approve", latest(), sue), "own_request");
}

TEST_F(approvals, approvals_use_up_the_approvers_limit) {
  limit("support", 0);
  limit("finance", 500);
  issue(300, sue);
  EXPECT_EQ(decide("approve", latest(), fay), "done");
  issue(300, sue);
  EXPECT_EQ(decide("approve", latest(), fay), "above_own_limit");
  EXPECT_EQ(issue(201, fay), "approval_required");
}

TEST_F(approvals, a_declined_or_expired_request_moves_nothing) {
  limit("support", 0);
  keyed("vouchers", voucher(100), sue, "no");
  EXPECT_EQ(decide("decline", latest(), fay), "declined");
  EXPECT_EQ(decide("approve", latest(), staff), "approval_decided");
  EXPECT_EQ(outcome(keyed("vouchers", voucher(100), sue, "no")), "approval_declined");
  for (auto i = 0; i < limit_ledger::kPendingPerEmployeeMax; ++i) {
    EXPECT_EQ(issue(100 + i, sue), "approval_required");
  }
  EXPECT_EQ(issue(100, sue), "already_requested");
  EXPECT_EQ(issue(99, sue), "too_many_approvals");
  EXPECT_EQ(at(accepted(send("GET", "admin/approvals", {}, hire("sam", "support"))), "/approvals"),
            "[]");

  wait(limit_ledger::kPendingFor);
  EXPECT_EQ(decide("approve", latest(), fay), "approval_expired");
  EXPECT_EQ(at(look("approvals?status=open"), "/approvals"), "[]");
  EXPECT_EQ(goodwill(), "0");
  EXPECT_EQ(ledger().delete_expired({.cutoff = world.time.now()}).deleted, 21);
}

TEST_F(approvals, a_dismissed_requesters_request_fails) {
  limit("support", 0);
  issue(100, sue);
  world.dismiss("sue");
  EXPECT_EQ(decide("approve", latest(), fay), "failed");
  EXPECT_EQ(at(look("approvals"), "/approvals/0/failure/code"), "requester_not_allowed");
  EXPECT_EQ(goodwill(), "0");
}

TEST_F(approvals, an_interrupted_approval_is_finished_once) {
  limit("support", 0);
  issue(100, sue);
  approve_without_carrying_out(latest());
  world.restart();
  EXPECT_EQ(at(look("approvals?status=open"), "/approvals/0/status"), "approved");
  EXPECT_EQ(decide("approve", latest(), fay), "done");

  // A crash after the journal's flush loses only the last step.
  world.backend().back_office.records.write(
      [](sql::connection& db) { db.execute("UPDATE limit_entries SET status = 2"); });
  world.restart();
  EXPECT_EQ(decide("approve", latest(), fay), "done");
  EXPECT_EQ(goodwill(), "100");
}

TEST_F(approvals, the_same_change_of_a_balance_counts_each_time) {
  limit("finance", 500);
  EXPECT_EQ(set_balance("buyer", 0, 300, fay), "ok");
  EXPECT_EQ(set_balance("buyer", 0, 300, fay), "ok");
  EXPECT_EQ(set_balance("buyer", 300, 0, fay), "ok");
  EXPECT_EQ(set_balance("buyer", 0, 300, fay), "approval_required");
  EXPECT_EQ(decide("approve", latest(), staff), "done");
  EXPECT_EQ(at(get("balance"), "/balance/amount"), "300");
  EXPECT_EQ(set_balance("buyer", 300, 0, fay), "approval_required");
  EXPECT_EQ(at(look("approvals"), "/approvals/0/kind"), "cash_transfer");
  EXPECT_EQ(set_balance("buyer", 300, 0, staff), "ok");
  EXPECT_EQ(set_balance("buyer", 0, 300, fay), "approval_required");
  EXPECT_EQ(set_balance("buyer", 0, 1, staff), "ok");
  EXPECT_EQ(decide("approve", latest(), staff), "failed");
  EXPECT_EQ(at(look("approvals"), "/approvals/0/failure/code"), "quote_outdated");

  EXPECT_EQ(set_balance("staff", 0, 900, fay), "approval_required");
  EXPECT_EQ(decide("approve", latest(), staff), "own_request");
}

TEST_F(approvals, a_waiver_counts_what_it_refunds) {
  limit("support", 1500);
  auto const first = order_path(buy({ride("G1")})) + "/refunds";
  auto const second = order_path(buy({ride("G2")}));
  auto const waiver = object{{"reason", "strike"}};
  EXPECT_EQ(outcome(keyed(first, waiver, sue, "a")), "ok");
  EXPECT_EQ(outcome(keyed(first, waiver, sue, "a")), "ok");
  EXPECT_EQ(outcome(keyed(second + "/refunds", waiver, sue, "b")), "approval_required");
  EXPECT_EQ(at(get(second), "/status"), "TICKETED");
  EXPECT_EQ(decide("approve", latest(), fay), "done");
  EXPECT_EQ(text_at(keyed(second + "/refunds", waiver, sue, "b"), "/refunded/amount"), "1000");
}

TEST_F(approvals, cash_leaves_a_drawer_only_within_the_limit) {
  limit("clerk", 500);
  auto const clerk = hire("carl", "clerk");
  auto const shift =
      "shifts/" + text_at(admin_post("shifts", {{"opening_float", 0}}, clerk), "/shift_id");
  auto const transfer = [&](char const* direction, int amount) {
    return outcome(
        admin_post(shift + "/transfers", {{"direction", direction}, {"amount", amount}}, clerk));
  };
  EXPECT_EQ(transfer("in", 2000), "ok");
  EXPECT_EQ(transfer("out", 500), "ok");
  EXPECT_EQ(transfer("out", 700), "approval_required");
  EXPECT_EQ(at(look(shift), "/expected/amount"), "1500");
  EXPECT_EQ(decide("approve", latest(), fay), "done");
  EXPECT_EQ(at(look(shift), "/expected/amount"), "800");
}

TEST_F(approvals, an_owner_is_limited_only_by_choice_and_in_company) {
  EXPECT_EQ(issue(100'000'000, staff), "ok");
  limit("administrator", 0);
  EXPECT_EQ(issue(1, staff), "approval_required");
  world.dismiss("fay");
  world.connect_client("robot", "finance");
  EXPECT_EQ(issue(1, staff), "ok");
  EXPECT_EQ(issue(100'000'000, sue), "approval_required");
}

TEST_F(approvals, the_staff_report_has_each_employees_voids_refunds_and_goodwill) {
  auto const clerk = hire("carl", "clerk");
  auto const held = accepted(admin_post("counter/orders", purchase({ride("G1")}), clerk));
  accepted(admin_post(order_path(held) + "/payments", {{"method", "counter"}}, clerk));
  accepted(admin_post("counter/" + order_path(held) + "/void", {}, clerk));
  auto const refunded = "counter/" + order_path(buy({ride("G1")}));
  accepted(admin_post(refunded + "/refunds", {}, clerk));
  post(order_path(buy({ride("G1")})) + "/refunds", {});  // by the buyer
  accepted(admin_post(order_path(buy({ride("G2")}, 2)) + "/refunds", {{"reason", "death"}}, sue));
  accepted(admin_post(refunded + "/fee-returns", {{"reason", "other"}, {"amount", 50}}, sue));
  issue(300, sue);
  set_balance("buyer", 0, 70, fay);

  auto const report = look("reports/staff");
  expect_schema(report, "Report");
  EXPECT_EQ(each_of(report, "/rows", "/employee/name"), "sue carl fay");
  EXPECT_EQ(each_of(report, "/rows", "/voids"), "0 1 0");
  EXPECT_EQ(each_of(report, "/rows", "/voided/amount"), "0 1000 0");
  EXPECT_EQ(each_of(report, "/rows", "/refunds"), "1 1 0");
  EXPECT_EQ(each_of(report, "/rows", "/refunded/amount"), "2000 800 0");
  EXPECT_EQ(each_of(report, "/rows", "/waived/amount"), "2000 0 0");
  EXPECT_EQ(each_of(report, "/rows", "/goodwill_given/amount"), "350 0 70");
  auto const csv = send("GET", "admin/reports/staff?format=csv&lang=en", {}, staff).body;
  EXPECT_TRUE(csv.contains("carl,1,10.00,1,8.00,0.00,0.00")) << csv;
}

TEST_F(approvals, a_corrected_count_leaves_its_shift_and_day_as_they_were) {
  auto const shift = "shifts/" + at(staff_post("shifts", {{"opening_float", 500}}), "/shift_id");
  auto const correct = [&](int counted, std::string const& token, char const* key) {
    return outcome(keyed(shift + "/count-corrections", {{"counted", counted}, {"reason", "Typo"}},
                         token, key));
  };
  EXPECT_EQ(correct(500, fay, "a"), "shift_not_closed");
  staff_post(shift + "/close", {{"counted", 50}});
  auto const closed = look(shift);
  auto const day = look("cash-reconciliation");
  EXPECT_EQ(correct(500, staff, "a"), "own_shift");
  EXPECT_EQ(correct(50, fay, "a"), "count_unchanged");
  EXPECT_EQ(correct(400, fay, "a"), "ok");
  EXPECT_EQ(correct(400, fay, "a"), "ok");
  EXPECT_EQ(correct(500, fay, "a"), "idempotency_key_reused");
  EXPECT_EQ(correct(500, fay, "b"), "ok");

  auto const entries = look("count-corrections?shift=" + at(closed, "/shift_id"));
  expect_schema(entries, "CountCorrections");
  EXPECT_EQ(each_of(entries, "/corrections", "/was/amount"), "400 50");
  EXPECT_EQ(each_of(entries, "/corrections", "/reason"), "Typo Typo");
  EXPECT_EQ(look(shift), closed);
  EXPECT_EQ(look("cash-reconciliation"), day);
}

}  // namespace
}  // namespace chepiao::test::approvals_tests
