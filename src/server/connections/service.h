#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "notify/outbox/sms.h"
#include "platform/runtime/live_value.h"
#include "retail/payment/payment_office.h"
#include "server/connections/section_readers.h"
#include "server/connections/section_store.h"

namespace chepiao::app::connections {

// The leader's go-live settings. A change is tested, stored durably, and then put in force. Any
// thread. Changes and tests block, and while one runs another is refused as overloaded.
class service {
 public:
  struct dependencies {
    reader_context with;
    section_store store;
    outbound::dialer& client;
    service_failures& failures;
    api::payment_counter& payments;
    live_value<std::shared_ptr<oidc::sign_on>> sign_on;
    std::function<void(std::shared_ptr<outbound::carrier> const&, outbound::mail_address const&)>
        use_mail;
    std::function<void(std::shared_ptr<outbound::sms_service const>)> use_sms;
    std::function<void()> wake_jobs;
  };
  struct state {
    stored_sections stored;
    section_problems problems;
  };

  // Puts all but the payments in force, so that the journal's replay finds the mail server. A
  // stored section that no longer parses is logged and left out.
  explicit service(dependencies);
  // Throws what reading --payments throws.
  void start(payment_office&);
  void stop();  // waits for a running change, and refuses later ones

  // The address for links while no site is set.
  void set_listen_address(std::string);

  state current() const { return state_.get(); }
  server_config const& config() const { return deps_.with.config; }
  bool has_site() const;
  offsite::service const* offsite_copy() const { return deps_.with.offsite_copy; }
  // Refusal: public_demo, where everybody knows the administrator's password.
  result<void> require_private() const;

  checked<void> test(section const&, field_values const& changes, std::string const& send_to);
  // Returns the names of the fields that changed.
  checked<std::vector<std::string_view>> save(section const&,
                                              field_values const& changes,
                                              std::string const& send_to);
  result<void> remove(section const&);
  // As in offsite::service.
  result<void> take_over();
  result<void> dismiss_missing_sales();

  live_value<backup_plan> const backups{};
  live_value<std::string> const heartbeat_url{};  // empty: there is none

 private:
  result<std::unique_lock<std::mutex>> begin_change();
  checked<field_values> candidate(section const&, field_values const& changes) const;
  result<void> require_settled(section const&) const;
  void commit(section const&, field_values const&);  // without values, it is deleted
  void apply(section_id, state&);
  void use(section_id, field_values const*);
  void apply_payments(state&);
  void publish(state);

  dependencies const deps_;
  live_value<state> state_;

  std::mutex mutex_;  // held during a change, and for the members below
  std::string listen_address_;
  payment_office* office_ = nullptr;  // between start() and stop()
};

}  // namespace chepiao::app::connections
