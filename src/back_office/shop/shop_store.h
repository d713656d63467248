#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>

namespace chepiao {

class back_office_db;
struct shop_content;

// The store of the shop's content: tables of back_office.db, and a copy in memory for readers. Any
// thread.
class shop_store {
 public:
  // Reads the tables. Throws sql::error.
  explicit shop_store(back_office_db&);

  // Never waits for the disk.
  std::shared_ptr<shop_content const> current() const;
  // The version of the terms that a buyer accepts now; 0 if there are none.
  std::uint32_t terms_version() const;

  // Lets `edit` change a copy of the content, and returns that once it is durable. Changes run one
  // at a time. If `edit` returns false or the database throws, nothing has changed.
  std::shared_ptr<shop_content const> change(std::function<bool(shop_content&)> const& edit);

 private:
  back_office_db& records_;
  std::mutex change_mutex_;
  mutable std::mutex content_mutex_;
  std::shared_ptr<shop_content const> content_;
};

}  // namespace chepiao
