#include <chrono>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "identity/audit_log/logbook.h"
#include "server/console/audit/sentence_template.h"
#include "test/server/api/booking_shop.h"

namespace chepiao::test::audit_sentence_tests {
namespace {

class audit_sentences : public booking_shop {
 protected:
  value page(std::string const& query) {
    return accepted(send("GET", "admin/logbook?" + query, {}, staff));
  }
  std::string sentences(std::string const& query = "view=actions", char const* field = "/text_en") {
    return each_of(page(query), "/entries", field);
  }
  // As the command line writes it.
  void write(std::string what, int status, std::string outcome = {}, instant when = {}) {
    world.backend().accounts.audit_log.write({.at = when,
                                              .peer = "console",
                                              .what = std::move(what),
                                              .asked = {},
                                              .status = status,
                                              .outcome = std::move(outcome)});
  }
};

TEST(audit_sentence_table, has_every_audited_operation_and_draft_collection) {
  for (auto const& each : api::contract::operations()) {
    EXPECT_TRUE(each.audit == api::contract::audit_mode::none ||
                api::console::sentence_template_of(each.id))
        << each.id << ": see openapi/audit-sentences.yaml";
  }
  auto const contract = boost::json::value(load_contract());
  for (auto const& each :
       contract.at_pointer("/components/schemas/DraftCollection/enum").as_array()) {
    EXPECT_TRUE(api::console::sentence_template_of("term " + std::string{each.as_string()}))
        << each;
  }
}

TEST_F(audit_sentences, name_each_action_once_without_reads_and_quotes) {
  auto const order = buy({ride("G1", 12)}, 2);
  auto const reference = at(order, "/reference");
  staff_post(booking_path(order) + "/refund-quotes", {{"ticket_ids", tickets_of(order)}});
  for (auto const& ticket : tickets_of(order)) {
    staff_post(booking_path(order) + "/refunds", {{"ticket_ids", list(1, ticket)}});
  }
  auto const refund = "staff refunded ¥10.00 of booking " + reference + ".";
  EXPECT_EQ(sentences(), refund + " " + refund);
  EXPECT_EQ(sentences("view=actions&limit=1", "/text_zh"),
            "staff 为预订 " + reference + " 退票，退款 ¥10.00。");
  auto const first = page("view=all&limit=1");
  expect_schema(first, "LogbookPage");
  EXPECT_EQ(sentences("view=all&cursor=" + at(first, "/next_cursor")),
            refund + " staff quoted a refund of booking " + reference + ".");
  EXPECT_EQ(page("limit=50").at("entries").as_array().size(), 6U);
  EXPECT_EQ(flaw_of_logbook(world.folder(), world.backend().accounts.service.logbook_key()),
            std::nullopt);
}

TEST_F(audit_sentences, say_what_was_refused_and_keep_typed_text_as_text) {
  send("PUT", "admin/grants", {{"username", "buyer"}, {"role", "administrator"}}, buyer);
  send("GET", "admin/roles", {}, buyer);
  staff_post("vouchers", {{"amount", 250}, {"reason", "{booking} [a|b]"}});
  EXPECT_EQ(sentences("user=Buyer"),
            "buyer tried to use “List roles”, but was refused: No permission. "
            "buyer tried to give somebody a role, but was refused: No permission.");
  EXPECT_EQ(sentences("user=staff"), "staff issued a voucher of ¥2.50 for “{booking} [a|b]”.");
  EXPECT_EQ(sentences("user=nobody"), "");
}

TEST_F(audit_sentences, are_found_by_any_order_of_a_booking) {
  auto const order = buy({ride("G1")});
  auto const changed = change(order, change_of(tickets_of(order), {ride("G2")}));
  auto const other = sell_for_cash({ride("G1")});
  staff_post(order_path(changed) + "/notes", {{"text", "Called"}});
  for (auto const& name :
       {at(order, "/reference"), at(order, "/order_id"), at(changed, "/order_id")}) {
    EXPECT_EQ(sentences("order=" + name),
              "staff added a note to booking " + at(order, "/reference") + ".");
  }
  EXPECT_EQ(page("order=" + at(other, "/reference")).at("entries").as_array().size(), 2U);
  EXPECT_EQ(sentences("order=nothing"), "");
}

TEST_F(audit_sentences, are_found_by_the_operators_day) {
  auto const midnight = parse_rfc3339("2026-03-02T00:00:00+08:00").value();
  write("dismiss-staff early", 200, "ok", midnight - milliseconds{1});
  write("dismiss-staff ann", 200, "ok", midnight);
  write("dismiss-staff late", 200, "ok", midnight + std::chrono::days{1});
  EXPECT_EQ(sentences("day=2026-03-02"), "The command line revoked all roles from ann.");
  EXPECT_EQ(sentences("day=2020-01-01"), "");
  EXPECT_EQ(text_at(send("GET", "admin/logbook?day=soon", {}, staff), "/field"), "day");
}

TEST_F(audit_sentences, keep_an_action_that_a_crash_interrupted) {
  write("appoint-staff ann clerk /", 0);
  write("appoint-staff ann clerk /", 0);
  write("appoint-staff ann clerk /", 200, "clerk in /");
  EXPECT_EQ(sentences(),
            "The command line gave ann the role “Counter clerk”. "
            "The command line tried to give ann the role “Counter clerk”; no result is recorded.");
}

TEST_F(audit_sentences, mark_a_repeated_request) {
  auto const order = buy({ride("G1")});
  auto const path = "/api/v1/admin/" + booking_path(order) + "/refunds";
  auto const body = serialize(object{{"ticket_ids", tickets_of(order)}});
  accepted(world.connect().post(path, body, as(staff, "same")));
  accepted(world.connect().post(path, body, as(staff, "same")));
  EXPECT_TRUE(sentences("view=actions&limit=1").ends_with("(a repeat of an earlier request)."));
}

}  // namespace
}  // namespace chepiao::test::audit_sentence_tests
