#include "server/agency/farewell.h"

#include <memory>
#include <utility>

#include "agency/service/account_erasure.h"
#include "agency/service/cloud.h"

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
      agency::erase_account_data(all, who);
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

std::unique_ptr<http::responder> with_farewell(agency_cloud& all,
                                               account_id who,
                                               std::unique_ptr<http::responder> reply) {
  return std::make_unique<last_reply>(all, who, std::move(reply));
}

}  // namespace chepiao::api::cloud
