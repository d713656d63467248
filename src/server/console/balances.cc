#include <future>
#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/finance_routes.h"

// What accounts have paid in: seen and changed by staff.

namespace chepiao::api::admin {
namespace {

http::response told(timetable const& schedule, minor_units balance) {
  auto out = std::string{"{\"balance\":"};
  append_money(out, balance, schedule.money);
  out += '}';
  return private_json(200, std::move(out));
}

result<minor_units> balance_of(pipeline& sales, account_id account) {
  auto found = std::promise<result<minor_units>>{};
  sales.find_balance(account, [&](result<minor_units> b) { found.set_value(std::move(b)); });
  return found.get_future().get();
}

result<void> change(pipeline& sales, change_balance const& wanted) {
  auto done = std::promise<result<void>>{};
  sales.submit_operation(wanted, [&](result<void> r) { done.set_value(std::move(r)); });
  return done.get_future().get();
}

result<account_id> account_named(identity const& people, http::request const& request) {
  auto const found = people.account_named(request.captures.at(0));
  if (!found) return refuse(refusal_code::unknown_account);
  return *found;
}

struct new_balance {
  account_id staff{};
  minor_units now{};
  minor_units was{};
};

result<new_balance> read_balance(identity const& people, http::request const& request) {
  auto const staff = TRY(account_of(people, request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"balance", "was"}));
  auto const now = TRY(fields.number("balance", 0, kBalanceChangeMax));
  auto const was = TRY(fields.number("was", 0, kBalanceChangeMax));
  return new_balance{.staff = staff, .now = minor_units{now}, .was = minor_units{was}};
}

// Who asks again because nobody answered finds the balance as it is to be.
result<http::response> carry_out(set_balance const& with,
                                 http::request const& request,
                                 new_balance const& wanted) {
  auto const account = TRY(account_named(with.people, request));
  if (account == wanted.staff) return refuse(refusal_code::not_allowed, "name");
  auto const is = TRY(balance_of(with.sales, account));
  if (is == wanted.now) {
    return told(with.schedule, is);
  }
  if (is != wanted.was) return refuse(refusal_code::quote_outdated, "was");
  TRY(change(with.sales, {.account = account, .amount = wanted.now - is, .staff = wanted.staff}));
  return told(with.schedule, wanted.now);
}

}  // namespace

void get_any_balance::operator()(http::request const& request, reply_to reply) const {
  respond_from(readers, urgency::order_read, std::move(reply), [with = *this, request] {
    return answer_of([&]() -> result<http::response> {
      auto const account = TRY(account_named(with.people, request));
      return told(with.schedule, TRY(balance_of(with.sales, account)));
    }());
  });
}

void set_balance::operator()(http::request const& request, reply_to reply) const {
  auto const wanted = read_balance(people, request);
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  respond_from(one_by_one, urgency::money, std::move(reply),
               [with = *this, request, wanted = *wanted] {
                 return answer_of(carry_out(with, request, wanted));
               });
}

}  // namespace chepiao::api::admin
