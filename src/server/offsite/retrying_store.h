#pragma once

#include <thread>

#include "platform/base/instant.h"
#include "server/offsite/object_store.h"

namespace chepiao::app::offsite {

// An object store that repeats a failed call a few times. S3 asks its clients to repeat a share of
// their calls, and a restore makes thousands.
class retrying_store final : public object_store {
  auto with_retries(auto const& call) {
    constexpr auto kRetries = 3;
    for (auto retry = 0;; ++retry) {
      try {
        return call();
      } catch (store_unavailable const&) {
        if (retry == kRetries) throw;
        std::this_thread::sleep_for(seconds{retry});
      }
    }
  }

 public:
  explicit retrying_store(object_store& inner) : inner_{inner} {}

  void put(std::string const& name, std::string_view bytes) override {
    with_retries([&] { inner_.put(name, bytes); });
  }
  std::optional<std::string> get(std::string const& name) override {
    return with_retries([&] { return inner_.get(name); });
  }
  void remove(std::string const& name) override {
    with_retries([&] { inner_.remove(name); });
  }
  // Page by page, so that a failure repeats one page and visits no name twice.
  void list(std::string const& folder, name_visitor const& visit) override {
    for (auto page = names_after(folder, {}); !page.empty();
         page = names_after(folder, page.back())) {
      for (auto const& name : page) {
        visit(name);
      }
    }
  }
  std::vector<std::string> names_after(std::string const& folder,
                                       std::string const& name) override {
    return with_retries([&] { return inner_.names_after(folder, name); });
  }

 private:
  object_store& inner_;
};

}  // namespace chepiao::app::offsite
