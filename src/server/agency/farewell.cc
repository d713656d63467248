#include "server/agency/farewell.h"

#include <exception>
#include <memory>
#include <utility>

#include "server/agency/cloud.h"
#include "server/agency/told_by.h"
#include "server/common/caller.h"

namespace chepiao::api::cloud {
namespace {

class last_reply final : public http::responder {
 public:
  last_reply(agency_cloud& all, account_id who, std::unique_ptr<http::responder> to)
      : all_{all}, who_{who}, to_{std::move(to)} {}

  void respond(http::response answer) override {
    constexpr auto kErased = 204;
    auto const last = std::make_shared<ending>(all_, who_, std::move(to_), std::move(answer));
    if (last->answer.status != kErased ||
        !all_.desk.run(urgency::money, [last] { last->forget_and_tell(); })) {
      last->tell();
    }
  }
  std::shared_ptr<http::event_stream> stream() override { return to_->stream(); }

 private:
  struct ending {
    ending(agency_cloud& a, account_id w, std::unique_ptr<http::responder> t, http::response r)
        : all{a}, who{w}, to{std::move(t)}, answer{std::move(r)} {}

    void forget_and_tell() {
      forget(all, who);
      tell();
    }
    void tell() { to->respond(std::move(answer)); }

    agency_cloud& all;
    account_id who;
    std::unique_ptr<http::responder> to;
    http::response answer;
  };

  agency_cloud& all_;
  account_id who_;
  std::unique_ptr<http::responder> to_;
};

}  // namespace

void forget(agency_cloud& all, account_id who) {
  try {
    auto const erased =
        told_by<void>([&](auto tell) { all.tasks.tasks().erase(who, std::move(tell)); });
    if (!erased) {
      return;
    }
    all.host_sessions.forget(who);
    all.calls.forget(who);
    // Last: whoever is no member any more is not looked for again.
    static_cast<void>(all.back.members.forget(who));
  } catch (std::exception const&) {  // the disk: the account is gone, and the next day tries again
  }
}

http::route with_farewell(http::route plain, agency_cloud& all) {
  auto const endpoint = std::make_shared<http::handler const>(std::move(plain.handle));
  plain.handle = [&all, endpoint](http::request request, std::unique_ptr<http::responder> reply) {
    if (auto const who = account_of(all.with.people, request)) {
      reply = std::make_unique<last_reply>(all, *who, std::move(reply));
    }
    (*endpoint)(std::move(request), std::move(reply));
  };
  return plain;
}

}  // namespace chepiao::api::cloud
