#include <optional>
#include <utility>
#include <vector>

#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/v1/new_party.h"
#include "server/v1/order_routes.h"
#include "server/v1/waitlist_body.h"

namespace chepiao::api::v1 {
namespace {

struct waiting_request {
  account_id account{};
  std::string key;
  http::request asked;  // method and path
  waitlist_body body;
  std::optional<hall_admission> admitted{};
};

result<waiting_request> read(join_waitlist_endpoint const& with, http::request request) {
  auto const account = TRY(account_of(with.people, request));
  auto key = std::string{TRY(idempotency_key(request))};
  auto body = TRY(read_waitlist_body(with.schedule, with.limits, with.people, request));
  auto wanted = std::vector<departure_id>{};
  for (auto const& wish : body.wishes) {
    wanted.push_back(wish.departure);
  }
  auto const admitted = TRY(with.doors.check(account, request, wanted));
  return waiting_request{.account = account,
                         .key = std::move(key),
                         .asked = std::move(request),
                         .body = std::move(body),
                         .admitted = admitted};
}

join_waitlist command_of(waiting_request& w,
                         std::vector<known_traveller> const& known,
                         order_id id) {
  return join_waitlist{.order = id,
                       .account = w.account,
                       .wishes = std::move(w.body.wishes),
                       .passengers = party_of(known, w.body.travellers),
                       .until = w.body.until,
                       .added_trains = w.body.added_trains,
                       .admitted = w.admitted};
}

}  // namespace

void join_waitlist_endpoint::operator()(http::request request, reply_to reply) const {
  auto wanted = read(*this, std::move(request));
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  auto travellers = wanted->body.travellers;
  people.remember(wanted->account, std::move(travellers),
                  [with = *this, w = std::move(*wanted),
                   reply = std::move(reply)](result<std::vector<known_traveller>> known) mutable {
                    if (!known) {
                      return reply->respond(refused(known.error()));
                    }
                    auto command =
                        command_of(w, *known, with.chance.next_order_id(with.time.now()));
                    auto const key = request_key_of(
                        w.key, w.asked, w.body.meaning + meaning_of(command.passengers));
                    api_orders(with.sales)
                        .submit(std::move(command), key,
                                [orders = with.orders, &sales = with.sales,
                                 reply = std::move(reply)](result<chepiao::reply> made) mutable {
                                  tell_new(orders, sales, std::move(reply), std::move(made));
                                });
                  });
}

}  // namespace chepiao::api::v1
